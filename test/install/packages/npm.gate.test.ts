/** The course as a package that npm installs. */
import { installed, npm, testCommands } from "./installed";

testCommands(installed(npm));
