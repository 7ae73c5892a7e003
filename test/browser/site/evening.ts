/** A short evening with a real chapter, whose saved copy is large, in the browsers that readers have. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";
import { expectOnce } from "../support/harness";
import { sharedSite, writtenOnce } from "../support/shared-site";
import { serveFolder } from "../support/static-server";
import { Tab, type Engine } from "../support/tab";

const repository = join(import.meta.dirname, "../../..");
const chapter = "05-two-generals";
const exercise = `${chapter}/idempotent-receiver`;
const [cell, answer] = ["[data-cell=two-bobs]", `[data-exercise='${exercise}']`];
const [output, fullPoints] = [`${cell} .outputs`, `${answer} .points.is-full`];

async function newTab(engine: Engine): Promise<Tab> {
  const tab = await Tab.create(engine);
  onTestFinished(() => tab.close());
  return tab;
}

const isLive = (tab: Tab): Promise<void> => tab.until(`$("html[data-live] ${cell}") && !$(".is-far")`);
const isSaved = (tab: Tab): Promise<void> =>
  tab.until(`$("[data-save=saved]") && !$("[data-answer]:not([data-answer=saved])")`);

async function findsEverything(tab: Tab): Promise<void> {
  await isLive(tab);
  await tab.shows(cell, "const mine: number");
  await tab.shows(output, "mine is 42");
  await tab.shows(answer, "// my answer");
  await tab.until(`$("${fullPoints}")`);
  expectOnce(await tab.evaluate(`$(".stalled-storage, .other-version, .stuck")?.textContent`)).toBeUndefined();
}

async function spendEvening(tab: Tab, url: string): Promise<void> {
  await tab.start(url);
  await tab.evaluate(`localStorage.setItem("distlab:outcomes", "shown")`);
  await tab.navigate("location.reload()");
  await isLive(tab);
  await tab.press(cell, "Run");
  await tab.shows(`${cell} .cell-bar`, "ran in");
  await isSaved(tab);
  await tab.write(cell, 'const mine: number = 6 * 7;\nconsole.log("mine is", mine);');
  await tab.press(cell, "Run");
  await tab.shows(output, "mine is 42");
  await tab.write(answer, `// my answer\n${readFileSync(join(repository, `solutions/${exercise}.ts`), "utf8")}`);
  await tab.press(answer, "Check");
  await tab.until(`$("${fullPoints}")`);
  await isSaved(tab);
  await tab.navigate("location.reload()");
  await findsEverything(tab);
}

const oneFile = (): Promise<string> =>
  writtenOnce("one-file", (folder) => {
    const command = [join(repository, "app/bin/distlab.mjs"), "site", "--one-file", "05"];
    return promisify(execFile)(process.execPath, [...command, "--out", join(folder, "chapter.html")]);
  });

export async function spendEveningOnSite(engine: Engine): Promise<void> {
  const tab = await newTab(engine);
  const site = await serveFolder(await sharedSite(), "/course/", { editPage: tab.withRemote });
  onTestFinished(() => site.close());
  const url = `${site.address}${chapter}.html`;
  await spendEvening(tab, url);
  await tab.navigate(`location.assign("index.html")`);
  await tab.shows("main", "You have work that has not been saved to a file yet.");
  await tab.navigate("history.back()");
  // A page whose downloads were cancelled when it was left loads itself again.
  await tab.until(`!$(".stuck")`);
  await findsEverything(tab);
  await tab.start(url);
  await findsEverything(tab);
}

export async function spendEveningInOneFile(engine: Engine): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "distlab-file-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [tab, file] = [await newTab(engine), join(folder, "chapter.html")];
  const html = readFileSync(join(await oneFile(), "chapter.html"), "utf8");
  writeFileSync(file, tab.withRemote(html));
  await spendEvening(tab, pathToFileURL(file).href);
  await tab.start(pathToFileURL(file).href);
  await findsEverything(tab);
}
