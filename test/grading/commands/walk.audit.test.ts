/** A learner walks through a chapter with an exercise and a repair, and pastes each suggested command into a shell. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, realpathSync } from "node:fs";
import { delimiter } from "node:path";
import { grading } from "distlab";
import { expect, test } from "vitest";
import { readMutants } from "../../../app/course/mutants/read";
import { needs } from "../../support/needs";
import { handedIn, root, write } from "../class/submissions/class";

/** A command with its flags, numbers, ids and paths. One without `npx` is found too, and then fails in the shell. */
const commandPattern = /(?<![\w"./-])(?:npx )?distlab (?!from|is)[a-z]+(?: (?:--[a-z-]+|\S*\/[\w.-]*\w|[\d:]+))*/g;
const commandsIn = (text: string): readonly string[] => text.match(commandPattern) ?? [];

/** Runs a line in a shell. A server or a watcher gets Ctrl-C once it has answered. */
async function paste(line: string, home: string, cwd = home) {
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))),
    // `npm test` adds the course's commands to the path, which a learner's shell lacks.
    PATH: process.env["PATH"]!.split(delimiter)
      .filter((folder) => !folder.endsWith(".bin"))
      .join(delimiter),
    DISTLAB_HOME: home,
    NO_COLOR: "1",
    // No browser opens, and npx downloads nothing.
    CI: "1",
    npm_config_offline: "true",
  };
  const child = spawn(`${line} 2>&1`, { shell: true, cwd, env, detached: true });
  let text = "";
  let hasAnswered = false;
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    text += chunk;
    if (hasAnswered || !/is ready: |Ctrl-C ends/.test(text)) return;
    hasAnswered = true;
    process.kill(-child.pid!, "SIGINT");
  });
  const [status] = await once(child, "close");
  return { text, status: hasAnswered ? 0 : (status as number) };
}

/** What each command prints about a wrong answer. */
const answers: Readonly<Record<string, RegExp>> = {
  next: /The whole course/,
  start: /is ready: http/,
  check: /✗/,
  hint: /Hint \d|Repair this first/,
  debug: /Run it, also under a debugger/,
  run: /expected/i,
  solution: /export /,
};

test("from next to a solved main path", needs("process groups", process.platform !== "win32"), async () => {
  const home = realpathSync(handedIn({}));
  const pasted = new Set<string>();
  async function pasteSuggestions(text: string): Promise<void> {
    for (const line of commandsIn(text)) {
      if (pasted.has(line)) continue;
      pasted.add(line);
      const result = await paste(line, home);
      expect(result.status, `${line}\n${result.text}`).toBeLessThan(2);
      expect(result.text, line).toMatch(answers[line.split(" ")[2]!]!);
      await pasteSuggestions(result.text);
    }
  }

  const solved: string[] = [];
  let next = await paste("npx distlab next 07", home, root);
  for (let id; (id = /edit +\S*exercises\/(07-\S+)\.ts/.exec(next.text)?.[1]);) {
    expect(solved).not.toContain(id);
    write(home, { [`exercises/${id}.ts`]: Buffer.from(readMutants(root, id).mutants[1]!.source) });
    await pasteSuggestions(next.text);
    write(home, { [`exercises/${id}.ts`]: readFileSync(grading.exerciseFiles(root, id).solution) });
    const watched = await paste(
      commandsIn(next.text).find((line) => line.endsWith("--watch"))!,
      home,
    );
    expect(watched.text).toMatch(/ (\d+) of \1 points/);
    solved.push(id);
    next = await paste("npx distlab next", home);
  }
  expect(solved).toContain("07-clocks/dish-of-the-day");
  expect([...pasted].map((line) => line.split(" ")[2])).toEqual(
    expect.arrayContaining(["start", "check", "hint", "debug", "run"]),
  );

  const chapter = await paste("npx distlab check 07", home);
  expect(chapter.text).toMatch(/Main path: (\d) of \1 exercises passed, (\d+) of \2 points/);
  expect(chapter.text).not.toContain("✗");
  expect(chapter.status).toBe(0);
});
