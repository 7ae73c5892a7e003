/** Where install.sh puts JupyterLab, JupyterHub and nbgrader. */
import { existsSync } from "node:fs";
import { join } from "node:path";

export const toolsBin = join(process.env["DISTLAB_HUB_TOOLS"] ?? "/tmp/distlab-hub", "bin");
export const hasTools = existsSync(join(toolsBin, "jupyterhub"));
