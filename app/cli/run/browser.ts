/** Finds a browser for `distlab run --kernel browser`, and starts a kernel in it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { HeadlessKernel } from "../../browser-kernel/headless";
import type { Kernel } from "../context";
import { localMachine } from "../doctor/system-access";
import { findChromium } from "../doctor/optional";
import { CommandError } from "../errors";
import type { Environment } from "../terminal";

/** @param course the course's folder */
export async function startBrowserKernel(course: string, environment: Environment): Promise<Kernel> {
  const variable = environment["FIREFOX"] === undefined ? "CHROMIUM" : "FIREFOX";
  const browser = environment[variable] ?? findChromium(localMachine(environment));
  if (browser === undefined || !existsSync(browser)) {
    const problem =
      browser === undefined ? "no Chromium or Chrome was found" : `${variable} is ${browser}, which does not exist`;
    throw new CommandError(
      `--kernel browser needs a browser, and ${problem}`,
      "Install Chromium, or set CHROMIUM or FIREFOX to the path of your browser.",
    );
  }
  try {
    const files = join(course, "app/dist/browser-kernel");
    return await HeadlessKernel.start({ browser, isFirefox: variable === "FIREFOX", files });
  } catch (error) {
    if ((error as { readonly code?: unknown }).code !== "ERR_MODULE_NOT_FOUND") throw error;
    throw new CommandError(
      "--kernel browser needs the package playwright-core, which drives the browser",
      "Install it in the same folder as the course: npm install playwright-core",
    );
  }
}
