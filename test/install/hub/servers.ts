/** Starts JupyterLab or JupyterHub on loopback, with all its settings and data in one folder. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { dirname, join } from "node:path";
import { vi } from "vitest";
import { toolsBin } from "./tools";

export const repository = join(import.meta.dirname, "../../..");
export const patience = { timeout: 90_000, interval: 200 };

/** Keeps JupyterLab from asking other hosts for news, updates and extensions. */
export const offline = `
c.LabApp.news_url = None
c.LabApp.check_for_updates_class = "jupyterlab.NeverCheckForUpdate"
c.LabApp.extension_manager = "readonly"
c.LanguageServerManager.autodetect = False
`;

/** Runs a command of the course for the learner whose folder this is. */
export const distlab = (learner: string, ...args: string[]): string =>
  execFileSync(process.execPath, [join(repository, "app/bin/distlab.mjs"), ...args], {
    env: { ...process.env, DISTLAB_HOME: learner },
    encoding: "utf8",
  });

/** Waits until `url` answers. @returns the function that ends the server */
export async function startJupyter(program: string, folder: string, url: string): Promise<() => Promise<void>> {
  distlab(folder, "jupyter", "install", "--dir", join(folder, "data"));
  const env = {
    PATH: `${dirname(process.execPath)}:${toolsBin}:/usr/bin:/bin`,
    HOME: folder,
    DISTLAB_HOME: folder,
    JUPYTER_PATH: join(folder, "data"),
    JUPYTER_CONFIG_PATH: folder,
  };
  const child = spawn(join(toolsBin, program), [], { cwd: folder, env, stdio: ["ignore", "ignore", "inherit"] });
  const ended = once(child, "exit");
  const stop = async (): Promise<void> => {
    child.kill();
    await ended;
  };
  try {
    await vi.waitUntil(
      () =>
        fetch(url).then(
          ({ ok }) => ok,
          () => false,
        ),
      patience,
    );
  } catch (error) {
    await stop();
    throw error;
  }
  return stop;
}
