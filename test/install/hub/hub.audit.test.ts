/** Two learners on a real JupyterHub, set up by the recipe in docs/jupyterhub.md. Each is a Unix user of their own. */
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Request } from "zeromq";
import { clientEncryption, endpoint, freePorts, readConnectionFile } from "../../../app/kernel/protocol/connection";
import { cellOf, editorOf, exerciseIn, launch, outputOf, scrollTo } from "../../browser/support/harness";
import { offline, patience, repository, startJupyter } from "./servers";
import { hasTools, toolsBin } from "./tools";
import { needs } from "../../support/needs";

const exercise = "01-why-distribute/availability";
/** User ids without an account. */
const uids = { ann: 61_001, ben: 61_002 };
type Learner = keyof typeof uids;
const password = randomUUID();

let folder: string;
let origin: string;
let browser: Browser;
let stop: () => Promise<void>;
const pages = new Map<Learner, Page>();

function recipe(): string {
  const manual = readFileSync(join(repository, "docs/jupyterhub.md"), "utf8");
  const code = /# A class on JupyterHub.*?```python\n(.*?)```/s.exec(manual)![1]!;
  return code.replaceAll(/^ {3}/gm, "").replaceAll("/opt/distlab", repository);
}

const hubSettings = (hubPort: number, proxyPort: number): string => `
import os
from jupyterhub.spawner import SimpleLocalProcessSpawner

class Spawner(SimpleLocalProcessSpawner):
    def make_preexec_fn(self, name):
        def become_learner():
            uid = ${JSON.stringify(uids)}[name]
            os.setgroups([])
            os.setgid(uid)
            os.setuid(uid)
            os.chdir(self.home_dir)
        return become_learner

c.JupyterHub.update(bind_url="${origin}", hub_bind_url="http://127.0.0.1:${hubPort}", log_level="ERROR")
c.JupyterHub.update(spawner_class=Spawner, authenticator_class="dummy")
c.ConfigurableHTTPProxy.update(api_url="http://127.0.0.1:${proxyPort}", log_level="error")
c.DummyAuthenticator.update(password="${password}", allowed_users={"ann", "ben"})
c.Spawner.update(home_dir_template="${folder}/{username}", cmd=["${toolsBin}/jupyterhub-singleuser"], http_timeout=90)
c.Spawner.args = ["--ServerApp.log_level=ERROR"]
c.Spawner.env_keep = ["PATH", "JUPYTER_PATH", "JUPYTER_CONFIG_PATH"]
c.Spawner.environment = {"TMPDIR": lambda spawner: spawner.home_dir + "/tmp"}
`;

async function openFromLauncher(name: Learner): Promise<Page> {
  const context = await browser.newContext();
  context.setDefaultTimeout(patience.timeout);
  const lab = await context.newPage();
  await lab.goto(`${origin}/hub/login`);
  await lab.getByLabel("Username").fill(name);
  await lab.getByLabel("Password").fill(password);
  await lab.getByRole("button", { name: "Sign in" }).click();
  const tile = lab.locator(".jp-LauncherCard", { hasText: "distlab" });
  await tile.waitFor();
  const [page] = await Promise.all([context.waitForEvent("page"), tile.click()]);
  await lab.close();
  return page;
}

/** A temporary file of a learner's servers. */
function temporary(name: Learner, file: string): string {
  const root = join(folder, name, "tmp");
  return join(
    root,
    readdirSync(root, { recursive: true, encoding: "utf8" }).find((path) => path.endsWith(`/${file}`))!,
  );
}

function connect(name: Learner, socket: string): string {
  const script = `net.connect(process.argv[1], () => { console.log("open"); process.exit(); }).on("error", (e) => console.log(e.code))`;
  const as = { uid: uids[name], gid: uids[name], cwd: folder };
  return spawnSync(process.execPath, ["-e", script, socket], as).stdout.toString().trim();
}

async function answersHeartbeat(address: string, keys: object): Promise<boolean> {
  const socket = new Request({ sendTimeout: 3000, receiveTimeout: 3000, linger: 0, ...keys });
  socket.connect(address);
  const reply = socket.send("ping").then(() => socket.receive());
  return reply
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.close());
}

describe("JupyterHub", needs("root and the hub's programs", hasTools && process.getuid?.() === 0), () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "distlab-class-"));
    chmodSync(folder, 0o755);
    for (const [name, uid] of Object.entries(uids)) {
      // Open to all, so that the refusals below do not depend on private home folders.
      mkdirSync(join(folder, name, "tmp"), { recursive: true, mode: 0o755 });
      for (const path of [name, `${name}/tmp`]) chownSync(join(folder, path), uid, uid);
    }
    const [port, hubPort, proxyPort] = await freePorts(3);
    origin = `http://127.0.0.1:${port}`;
    writeFileSync(join(folder, "jupyter_server_config.py"), recipe() + offline);
    writeFileSync(join(folder, "jupyterhub_config.py"), hubSettings(hubPort!, proxyPort!));
    stop = await startJupyter("jupyterhub", folder, `${origin}/hub/login`);
    browser = await launch();
  });
  afterAll(async () => {
    await browser?.close();
    await stop?.();
    rmSync(folder, { recursive: true, maxRetries: 5 });
  });

  test.each(["ann", "ben"] as const)("%s opens the page, runs a cell and passes an exercise", async (name) => {
    const page = await openFromLauncher(name);
    pages.set(name, page);
    await page.locator('a[href*="01-why-distribute"]:visible').first().click();
    await page.locator("html[data-live] .cell").first().waitFor();
    expect(page.url()).toContain(`/user/${name}/distlab/`);
    await page.evaluate("for (const section of document.querySelectorAll('details.deeper')) section.open = true");
    const cell = "availability";
    await scrollTo(cellOf(page, cell));
    await editorOf(page, cell).click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText('console.log("user", process.getuid?.());');
    await page.keyboard.press("Shift+Enter");
    await outputOf(page, cell).getByText(`user ${uids[name]}`).waitFor();

    const task = exerciseIn(page, exercise);
    await scrollTo(task);
    await task.locator(".cm-content").first().click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.press("Delete");
    await page.keyboard.insertText(readFileSync(join(repository, `solutions/${exercise}.ts`), "utf8"));
    await task.getByRole("button", { name: "Check", exact: true }).click();
    const record = () => JSON.parse(readFileSync(join(folder, name, "distlab/.distlab/exercises.json"), "utf8"));
    await expect.poll(record, patience).toMatchObject({ [exercise]: { best: 9 } });
  });

  test.each([
    ["ann", "ben"],
    ["ben", "ann"],
  ] as const)("%s is refused at the address, the socket and the kernel of %s", async (name, other) => {
    const context = pages.get(name)!.context();
    const page = await context.newPage();
    for (const path of ["", "api/kernels"]) {
      expect((await page.goto(`${origin}/user/${name}/distlab/${path}`))?.status()).toBe(200);
      expect((await page.goto(`${origin}/user/${other}/distlab/${path}`))?.status()).toBe(403);
    }
    expect((await context.cookies()).filter((cookie) => cookie.name.startsWith("distlab"))).toEqual([]);

    const socket = temporary(other, "socket");
    expect([connect(other, socket), connect(name, socket)]).toEqual(["open", "EACCES"]);
    const kernel = readConnectionFile(temporary(other, "connection.json"));
    expect(await answersHeartbeat(endpoint(kernel, "hb"), clientEncryption(kernel))).toBe(true);
    expect(await answersHeartbeat(endpoint(kernel, "hb"), {})).toBe(false);
  });
});
