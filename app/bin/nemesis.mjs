// `npm run nemesis [-- --seed N --seconds S]`: runs a cluster of real processes under load, and injects random faults.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { root, setUp } from "./setup.mjs";

setUp(["commands"]);
const { main } = await import(pathToFileURL(join(root, "app/dist/cluster/nemesis-main.js")).href);
process.exitCode = await main(process.argv.slice(2), root);
