/** The course as a package that npm installs, and installs again. */
import { installed, npm, testCommands, testUpdate } from "./installed";

const there = installed(npm);
testCommands(there);
testUpdate(npm, there);
