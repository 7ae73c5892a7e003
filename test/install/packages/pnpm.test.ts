/** The course as a package that pnpm installs. test/install/installers/pnpm.test.ts has what takes longer. */
// @module-tag release
import { installed, pnpm, testCommands } from "./installed";

testCommands(installed(pnpm));
