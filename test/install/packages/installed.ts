/** What must work in an empty folder, whichever package manager has installed the course there. */
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { expectProgramRuns, packedCourse, repository, run, snapshot, solve, start, temporaryFolder } from "./support";

export const chapter = "05-two-generals";
export const exercise = `${chapter}/idempotent-receiver`;

/** How many chapters an installed course must list. */
const chapterCount = readdirSync(join(repository, "notebooks")).filter((name) => /^\d\d-/.test(name)).length;

/** @param json what `distlab list --json` has printed */
function expectAllChapters(json: string): void {
  const listed = JSON.parse(json) as { readonly id: string }[];
  expect(listed.filter(({ id }) => /^\d\d-/.test(id))).toHaveLength(chapterCount);
}

export interface Manager {
  /** Installs a tarball in a folder. */
  install(folder: string, tarball: string): void;
  /** The manager itself. */
  readonly command: readonly [command: string, ...args: string[]];
  /** The command that runs a package's program, such as `npx`. */
  readonly exec: readonly [command: string, ...args: string[]];
}

export const npm: Manager = {
  install: (folder, tarball) => void run(folder, "npm", "install", tarball),
  command: ["npm"],
  exec: ["npx"],
};

const pnpmPackage = ["--yes", "pnpm@12"] as const;
export const pnpm: Manager = {
  // pnpm runs the install scripts of those packages only that are named.
  install: (folder, tarball) =>
    void run(folder, "npx", ...pnpmPackage, "add", "--allow-build=esbuild", "--allow-build=zeromq", tarball),
  command: ["npx", ...pnpmPackage],
  exec: ["npx", ...pnpmPackage, "exec"],
};

interface Checked {
  readonly score: number;
}

interface Installed {
  readonly manager: Manager;
  readonly folder: string;
  readonly tarball: string;
  /** The course among the folder's packages. */
  readonly course: string;
  /** What it was when it had just been installed. */
  readonly fresh: readonly string[];
  distlab(...args: string[]): string;
}

/** Installs the course before the tests of a file. The function tells where, once they run. */
export function installed(manager: Manager): () => Installed {
  const { install, exec } = manager;
  const packed = temporaryFolder();
  const folder = temporaryFolder();
  const course = join(folder, "node_modules/distlab-course");
  let tarball = "";
  let fresh: readonly string[] = [];
  beforeAll(async () => {
    tarball = await packedCourse(packed);
    install(folder, tarball);
    fresh = snapshot(course);
  });
  const distlab = (...args: string[]): string => run(folder, exec[0], ...exec.slice(1), "distlab", ...args);
  return () => ({ manager, folder, tarball, course, fresh, distlab });
}

export function expectRightAnswer({ distlab }: Pick<Installed, "distlab">): void {
  const { exercises } = JSON.parse(distlab("check", exercise, "--json")) as { exercises: Checked[] };
  expect(exercises).toMatchObject([{ score: 11 }]);
}

/** The course lists its chapters, runs a notebook, and checks an answer. @param command what starts `distlab` in the folder */
export function expectCourseWorks(folder: string, command: string, ...options: string[]): void {
  const distlab = (...args: string[]): string => run(folder, command, ...options, ...args);
  // Without this, the work of a folder that is not empty would go to the home folder.
  mkdirSync(join(folder, ".distlab"), { recursive: true });
  expectAllChapters(distlab("list", "--json"));
  expect(JSON.parse(distlab("run", "q-canary", "--json"))).toMatchObject([{ ok: true, failed: 0 }]);
  mkdirSync(join(folder, "exercises", chapter), { recursive: true });
  solve(folder, exercise);
  expectRightAnswer({ distlab });
}

export function testCommands(there: () => Installed): void {
  test("the commands answer, a notebook runs, an answer is checked, and the page is served", async () => {
    const { folder, course, distlab } = there();
    expectAllChapters(distlab("list", "--json"));
    expect(JSON.parse(distlab("run", "q-canary", "--json"))).toMatchObject([{ ok: true, failed: 0 }]);
    const server = await start(folder, process.execPath, join(course, "app/bin/distlab.mjs"));
    expect((await server.ask("GET", "/")).status).toBe(200);
    server.stop();
    solve(folder, exercise);
    expectRightAnswer(there());
    expect(snapshot(course)).toEqual(there().fresh);
  });

  test("a new project installs without the registry, its test passes, and its notebook runs", () => {
    const { folder, distlab, manager } = there();
    distlab("new", "my-protocol");
    const inProject = (...args: string[]): string => run(join(folder, "my-protocol"), ...manager.command, ...args);
    inProject("install", "--offline");
    expect(inProject("test")).toMatch(/pass 2\n.*fail 0/);
    const ran = run(
      join(folder, "my-protocol"),
      ...manager.exec,
      "distlab",
      "run",
      "notebooks/protocol.ipynb",
      "--json",
    );
    expect(JSON.parse(ran)).toMatchObject([{ ok: true, cells: 4, failed: 0 }]);
    const compiler = join(repository, "node_modules/typescript-native/bin/tsc");
    run(join(folder, "my-protocol"), process.execPath, compiler);
  });

  test("a program of the learner's own finds the library and its types", () => expectProgramRuns(there().folder));
}
