// `npm run etcd [-- --seed N --seconds S]`: runs etcd under load, kills its leader, and checks the clients' history.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { root, setUp } from "./setup.mjs";

setUp(["commands"]);
const { main } = await import(pathToFileURL(join(root, "app/dist/etcd/main.js")).href);
process.exitCode = await main(process.argv.slice(2));
