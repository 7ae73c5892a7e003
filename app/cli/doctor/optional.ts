/** The doctor's checks of optional tools. Each finding names the feature that needs the tool. */
import { homedir } from "node:os";
import { join } from "node:path";
import { isKnownEtcd } from "../../etcd/servers";
import { obstacleTo } from "../../grade/namespaces";
import { isolation } from "../../grade/sandbox";
import { jupyterDataFolder } from "../../kernel/kernelspec";
import type { Environment } from "../terminal";
import { fine, optional } from "./findings";
import type { Finding } from "./findings";
import type { Machine } from "./machine";

/** How to install a program on each system. Without `brew` or `windows`, it is not available there. */
interface Source {
  /** Debian's packages. */
  readonly debian: string;
  readonly brew?: string;
  readonly windows?: string;
}

function install(machine: Machine, { debian, brew, windows }: Source): string {
  if (machine.platform === "darwin") return brew === undefined ? "not available on macOS" : `brew install ${brew}`;
  if (machine.platform === "win32") return windows ?? "this needs Linux: run wsl --install, and clone the course there";
  return `sudo apt-get install ${debian}`;
}

export function checkJupyter(machine: Machine): Finding {
  const found = ["jupyter-lab", "jupyter-notebook", "jupyter"].map((name) => machine.find(name)).find(Boolean);
  const need = "only for JupyterLab and Notebook; distlab start needs none";
  if (found === undefined)
    return optional(
      "Jupyter",
      `not found (${need})`,
      install(machine, { debian: "jupyter-notebook", brew: "jupyterlab", windows: "pip install jupyterlab" }),
    );
  return fine("Jupyter", found);
}

/** Checks whether the kernelspec `tslab` belongs to this copy of the course. */
export function checkKernelspec(root: string, machine: Machine, environment: Environment): Finding {
  const platform = machine.platform as NodeJS.Platform;
  const data = jupyterDataFolder({ platform, env: environment, home: homedir() });
  const folder = join(data, "kernels", "tslab");
  const text = machine.read(join(folder, "kernel.json"));
  const remedy = "distlab jupyter install";
  if (text === undefined)
    return optional("kernelspec", "Jupyter and VS Code do not know the course's kernel yet", remedy);
  if (text.includes(JSON.stringify(root))) return fine("kernelspec", folder);
  return optional("kernelspec", `${folder} belongs to another tslab or another clone`, remedy);
}

export function checkNbclient(machine: Machine): Finding {
  const python = ["python3", "python"].map((name) => machine.find(name)).filter((path) => path !== undefined);
  // Debian's packages belong to Debian's Python, which need not be the first on PATH.
  const found = [...new Set([...python, "/usr/bin/python3"])].find(
    (one) => machine.exists(one) && machine.ask(one, ["-c", "import nbclient"]) !== undefined,
  );
  if (found !== undefined) return fine("nbclient", `for ${found}`);
  return optional(
    "nbclient",
    "not found (only npm run test:jupyter needs it)",
    install(machine, { debian: "python3-nbclient jupyter-notebook", windows: "pip install nbclient notebook" }),
  );
}

const browsers = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/** Default locations of browsers that are not on PATH. Every Windows has Edge. */
const browserPlaces: { readonly [platform: string]: readonly string[] } = {
  darwin: ["/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"],
  win32: ["Google\\Chrome\\Application\\chrome.exe", "Microsoft\\Edge\\Application\\msedge.exe"].flatMap((path) =>
    ["C:\\Program Files", "C:\\Program Files (x86)"].map((folder) => `${folder}\\${path}`),
  ),
};

/** The path of a Chromium-based browser, if there is one. */
export function findChromium(machine: Machine): string | undefined {
  const onPath = browsers.map((name) => machine.find(name)).find(Boolean);
  return onPath ?? browserPlaces[machine.platform]?.find((path) => machine.exists(path));
}

export function checkChromium(machine: Machine): Finding {
  const found = findChromium(machine);
  if (found !== undefined) return fine("Chromium", found);
  return optional(
    "Chromium",
    "not found (only distlab run --kernel browser and npm run test:browser need it)",
    install(machine, { debian: "chromium", brew: "--cask google-chrome", windows: "winget install Google.Chrome" }),
  );
}

export function checkSandbox(machine: Machine): Finding {
  const bubblewrap = machine.find("bwrap");
  if (bubblewrap !== undefined) {
    const works = machine.ask(bubblewrap, [...isolation, "--ro-bind", "/", "/", "true"]) !== undefined;
    if (works) return fine("sandbox", `bubblewrap, ${bubblewrap}`);
  }
  const unshare = machine.find("unshare");
  const half = unshare !== undefined && machine.ask(unshare, ["-rn", "true"]) !== undefined;
  const { why, remedy } =
    bubblewrap === undefined
      ? { why: "not found", remedy: install(machine, { debian: "bubblewrap" }) }
      : obstacleTo((path) => machine.read(path), bubblewrap);
  const rest = half ? "; unshare works" : "";
  return optional("sandbox", `bubblewrap ${why}${rest} (needed only for grading other people's code)`, remedy);
}

export function checkEtcd(machine: Machine): Finding {
  const found = machine.find("etcd");
  const version =
    found === undefined ? undefined : /etcd Version: (\S+)/.exec(machine.ask(found, ["--version"]) ?? "")?.[1];
  if (version !== undefined && !isKnownEtcd(version))
    return optional(
      "etcd",
      `${version} at ${found}; 3.3 or newer is needed`,
      install(machine, { debian: "etcd-server", brew: "etcd" }),
    );
  if (found !== undefined) return fine("etcd", found);
  return optional(
    "etcd",
    "not found (only comparing with a real etcd needs it)",
    install(machine, { debian: "etcd-server", brew: "etcd" }),
  );
}
