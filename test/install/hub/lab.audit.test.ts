/** A learner's way through a small chapter in real JupyterLab. Each test goes on where the one before ended. */
import { randomUUID } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { needs } from "../../support/needs";
import { freePorts } from "../../../app/kernel/protocol/connection";
import { formatNotebook, parseNotebook } from "../../../app/notebook/nbformat";
import { canonicalNotebook } from "../../../app/notebook/canonical";
import { fromText } from "../../../app/notebook/text-form";
import { launch } from "../../browser/support/harness";
import { allowPageError } from "../../browser/support/page-errors";
import { distlab, offline, patience, repository, startJupyter } from "./servers";
import { hasTools } from "./tools";

const exercise = "01-why-distribute/availability";
const chapter = `---
id: 01-why-distribute
---
%% ts question {"distlab":{"prediction":{"right":"98%","why":"Both are needed."}}}
import { changRoberts, chart, check, choice, player, predict, show, simulate, slider } from "distlab";
predict({ id: "01-why-distribute/both", question: "How often do both work?", choices: ["99%", "98%"] });

%% md explanation
The availabilities multiply.

%% ts second {"distlab":{"prediction":{"right":"97%","why":"All are needed."}}}
predict({ id: "01-why-distribute/three", question: "And three?", choices: ["99%", "97%"] });

%% md second-explanation
A third factor joins them.

%% md repairs
## Repairs

%% ts controls
const hours = slider(7, { min: 1, max: 48, label: "Time to repair", unit: "hours" });
console.log("shop:", choice("small", ["small", "large"], { label: "Shop" }));
show(chart.bar([{ repair: "takes " + hours, hours }], { x: "repair", y: "hours" }));

%% ts run
show(player(simulate({ protocol: changRoberts({ members: 3 }), seed: 7 })));

%% ts check {"distlab":{"exercise":"${exercise}"}}
await check("${exercise}");
`;

let folder: string;
let browser: Browser;
let page: Page;
let stop: () => Promise<void>;

const read = (path: string): string => readFileSync(join(folder, path), "utf8");
const shown = (text: string | RegExp): Locator => page.getByText(text).filter({ visible: true }).first();
const command = (id: string, args = {}): Promise<unknown> =>
  page.evaluate(`jupyterapp.commands.execute("${id}", ${JSON.stringify(args)}).then(() => null)`);

/** The status bar still describes the previous notebook for a moment, so this also asks the current one. */
async function idle(): Promise<void> {
  await shown("TypeScript | Idle").waitFor(patience);
  const status = "jupyterapp.shell.currentWidget.sessionContext.session?.kernel?.status";
  await vi.waitUntil(async () => (await page.evaluate(status)) === "idle", patience);
}

async function run(code: string): Promise<void> {
  await page.locator(".jp-CodeCell .cm-content", { hasText: code }).click();
  await command("notebook:run-cell");
}

/** Runs the first cell, whose code is collapsed. */
async function runQuestion(): Promise<void> {
  await shown("// A prediction: run this cell").waitFor();
  await page.evaluate("void (jupyterapp.shell.currentWidget.content.activeCellIndex = 0)");
  await command("notebook:run-cell");
}

async function reload(): Promise<void> {
  await command("docmanager:save");
  await page.reload();
  await idle();
}

describe("JupyterLab", needs("the hub's programs", hasTools), () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "distlab-lab-"));
    mkdirSync(join(folder, "chapters"));
    writeFileSync(join(folder, "chapters/shop.ipynb"), formatNotebook(fromText(chapter)));
    cpSync(join(repository, `test/exercises/${exercise}.ts`), join(folder, `exercises/${exercise}.ts`));
    const [[port], token] = [await freePorts(1), randomUUID()];
    const settings = `${offline}
c.ServerApp.update(ip="127.0.0.1", port=${port}, allow_root=True, log_level="ERROR")
c.LabApp.update(open_browser=False, expose_app_in_browser=True)
c.IdentityProvider.token = "${token}"
c.MappingKernelManager.transport_encryption = "auto"
`;
    writeFileSync(join(folder, "jupyter_server_config.py"), settings);
    stop = await startJupyter("jupyter-lab", folder, `http://127.0.0.1:${port}/api`);
    browser = await launch();
    page = await browser.newPage({ viewport: { width: 1280, height: 2000 } });
    await page.goto(`http://127.0.0.1:${port}/lab/tree/chapters/shop.ipynb?token=${token}`, patience);
    await idle();
  });
  // JupyterLab 4.6's debugger throws this at each `execute_reply` of a kernel that it does not debug.
  beforeEach(() => allowPageError(/^Error: No active debugger session\n\s+at \w+\.displayModules /));
  afterEach(async ({ task }) => {
    const pictures = process.env["PICTURES"];
    if (pictures !== undefined) await page.screenshot({ path: join(pictures, `lab-${task.id.at(-1)}.png`) });
  });
  afterAll(async () => {
    await browser?.close();
    await stop?.();
    rmSync(folder, { recursive: true });
  });

  test("a prediction is answered by clicks, and its result is hidden until the reader opens it", async () => {
    await runQuestion();
    await page.getByRole("radio", { name: "98%" }).click();
    await page.getByRole("button", { name: "50% (a guess)" }).click();
    await shown("You predicted: 98%, 50% sure. That is right.").waitFor();
    await shown("Both are needed.").waitFor();
    expect(await page.getByText("How often do both work?").filter({ visible: true }).count()).toBe(1);
    expect(JSON.parse(read(".distlab/predictions.json"))).toMatchObject({
      "01-why-distribute/both": { answer: "98%", confidence: 0.5 },
    });
    expect(await shown("The availabilities multiply.").count()).toBe(0);
    await shown(/\d cells hidden/).click();
    await shown("The availabilities multiply.").waitFor();
    expect(await shown("A third factor").count()).toBe(0);
  });

  test("a slider and a choice change their results, also after a reload", async () => {
    await run("Time to repair");
    await shown("takes 7").waitFor();
    await page.locator(".noUi-handle").press("ArrowRight");
    await shown("takes 8").waitFor();
    await page.getByRole("radio", { name: "large" }).click();
    await shown("shop: large").waitFor();
    await reload();
    await shown("takes 8").waitFor();
    await page.locator(".noUi-handle").dragTo(page.locator(".widget-readout"));
    await shown("takes 48").waitFor();
    expect(await shown(/takes [78]|shop: small/).count()).toBe(0);
  });

  test("charts and players follow a change to the dark theme", async () => {
    await run("show(player");
    await command("apputils:change-theme", { theme: "JupyterLab Dark" });
    const ground = () =>
      page
        .locator(".dlp-head")
        .evaluate((head) => head.ownerDocument.defaultView.getComputedStyle(head).backgroundColor);
    await expect.poll(ground, patience).toBe("rgb(21, 23, 27)");
    expect(
      await shown("takes 48").evaluate((label) => label.ownerDocument.defaultView.getComputedStyle(label).fill),
    ).toContain("255, 255, 255");
    await page.locator("#jupyterlab-splash").waitFor({ state: "detached" });
  });

  test("an exercise links to its file, and a pass appears in distlab list", async () => {
    expect(distlab(folder, "list")).not.toMatch(/\b9 of \d+/);
    await page.getByRole("link", { name: `exercises/${exercise}.ts` }).click();
    await page.locator(".jp-FileEditor .cm-content", { hasText: "series" }).click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText(readFileSync(join(repository, `solutions/${exercise}.ts`), "utf8"));
    await command("docmanager:save");
    await command("application:close");
    await run("await check");
    await shown("9 of 9 points").waitFor();
    expect(distlab(folder, "list")).toMatch(/\b9 of \d+/);
  });

  test("a new kernel shows the saved result with its value, and remembers the prediction", async () => {
    await page.evaluate("jupyterapp.shell.currentWidget.sessionContext.restartKernel()");
    await page.locator(".noUi-handle").waitFor({ state: "hidden" });
    await runQuestion();
    await shown("You predicted: 98%, 50% sure.").waitFor();
    await reload();
    await shown("Time to repair: 7 hours").waitFor();
    await shown("takes 7").waitFor();
    expect(await shown("model not found").count()).toBe(0);
  });

  test("a slider is disabled when its kernel is shut down", async () => {
    await run("Time to repair");
    await page.locator(".noUi-handle").waitFor();
    await page.evaluate("jupyterapp.shell.currentWidget.sessionContext.shutdown()");
    await expect.poll(() => page.locator(".noUi-target:not([disabled])").count()).toBe(0);
  });

  test("a chapter that is not trusted shows its figures and labels, and an exercise runs as its first cell", async () => {
    const path = "chapters/11.ipynb";
    const notebook = parseNotebook(readFileSync(join(repository, "notebooks/11-quorums.ipynb"), "utf8"));
    const aside = fromText(
      '---\n---\n%% md aside {"distlab":{"deeper":"Is this folded?"}}\n## An aside\n\nIts text.',
    ).cells;
    writeFileSync(join(folder, path), formatNotebook({ ...notebook, cells: notebook.cells.toSpliced(1, 0, ...aside) }));
    cpSync(join(repository, "test/exercises/11-quorums"), join(folder, "exercises/11-quorums"), { recursive: true });
    await command("docmanager:open", { path });
    await shown("Is this folded?").waitFor();
    const figure = page.locator('.jp-OutputArea img[src^="data:image/svg"]').filter({ visible: true }).first();
    await expect.poll(() => figure.evaluate((image) => image.naturalWidth), patience).toBeGreaterThan(300);
    await shown(/^\/\/ Draw /).waitFor();
    expect(await shown("Its text.").count()).toBe(0);
    await idle();
    const check = await page.evaluate(`(async () => {
      const { content } = jupyterapp.shell.currentWidget;
      content.activeCellIndex = content.widgets.findIndex(({ model }) => model.id === "check-overlap-is-not-enough");
      await jupyterapp.commands.execute("notebook:run-cell");
      return JSON.stringify(content.activeCell.model.toJSON());
    })()`);
    expect(check).toMatch(/"execution_count":1\b/);
    expect(check).toContain("0 of 7 points");
  });

  test("running all of chapter 01 after a restart makes every widget, and opens no result", async () => {
    const path = "chapters/01.ipynb";
    const committed = readFileSync(join(repository, "notebooks/01-why-distribute.ipynb"), "utf8");
    writeFileSync(join(folder, path), formatNotebook(canonicalNotebook(parseNotebook(committed))));
    const count = (text: string): number => read(path).split(text).length - 1;
    const questions = count("predict+json");
    await command("docmanager:open", { path });
    await idle();
    await Promise.all([command("notebook:restart-run-all"), page.locator(".jp-Dialog .jp-mod-accept").click()]);
    await command("docmanager:save");
    const outputs = parseNotebook(read(path)).cells.flatMap((cell) => [cell["outputs"] ?? []].flat());
    const inputs = outputs
      .map((output) => JSON.stringify(output))
      .filter((text) => /(predict|control)\+json/.test(text));
    expect(inputs.length).toBeGreaterThan(questions);
    expect(inputs.filter((text) => !text.includes("widget-view"))).toEqual([]);
    expect(count('"jp-MarkdownHeadingCollapsed": true')).toBe(questions + count('"deeper": '));
  });
});
