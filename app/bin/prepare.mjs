// npm, pnpm and yarn run this before they pack the course, when they install it from a git URL, and after an install in
// a clone. A package ships built, because nothing may be written into the folder that it is installed in.
import { realpathSync } from "node:fs";
import { canBuild, setUp } from "./setup.mjs";

// Skip the build after `npm ci --omit=dev`, which omits the build tools. The first start installs them and builds.
const isProductionInstall = !canBuild() && ["ci", "install"].includes(process.env.npm_command ?? "");
// In a clone, `npx distlab` runs this too, and hides its output. The command itself then builds what it needs. An
// installation from a git URL that npx has started, even through yarn, runs it in a temporary clone, and must build.
const { npm_command: command, npm_config_local_prefix: project, npm_config_user_agent: agent } = process.env;
const isOwnCommand =
  command === "exec" && agent?.startsWith("npm/") && project && realpathSync(project) === realpathSync(".");
// setup.mjs sets DISTLAB_SETS_UP while it runs npm, because it builds afterwards itself.
if (!isProductionInstall && !isOwnCommand && process.env.DISTLAB_SETS_UP === undefined) setUp();
