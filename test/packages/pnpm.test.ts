/** The course as a package that pnpm installs. test/full/installers/pnpm.test.ts has what takes longer. */
import { installed, pnpm, testCommands } from "./installed";

testCommands(installed(pnpm));
