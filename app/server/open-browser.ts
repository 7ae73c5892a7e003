// Opens a URL in the default browser, if there is one.
import { spawn } from "node:child_process";

type Environment = Readonly<Record<string, string | undefined>>;

/** The command that opens a URL on this system; null without a display, or in CI. */
export function browserCommand(
  url: string,
  platform: string,
  environment: Environment,
): { readonly command: string; readonly args: readonly string[] } | null {
  if (environment["CI"] !== undefined) return null;
  if (platform === "darwin") return { command: "open", args: [url] };
  // Under WSL, use the Windows browser.
  if (platform === "win32" || environment["WSL_DISTRO_NAME"] !== undefined) {
    // explorer.exe would not work: it splits the URL at "=", and opens a folder.
    return { command: "rundll32.exe", args: ["url.dll,FileProtocolHandler", url] };
  }
  const hasDisplay = environment["DISPLAY"] !== undefined || environment["WAYLAND_DISPLAY"] !== undefined;
  return hasDisplay ? { command: "xdg-open", args: [url] } : null;
}

/** Opens the URL. Failures are ignored, since the URL has been printed. */
export function openInBrowser(url: string): void {
  const opener = browserCommand(url, process.platform, process.env);
  if (opener === null) return;
  const child = spawn(opener.command, opener.args, { stdio: "ignore", detached: true });
  child.on("error", () => {});
  child.unref();
}
