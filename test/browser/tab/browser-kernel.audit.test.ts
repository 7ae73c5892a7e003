/** Chapters in a browser's tab: what their cells show there is what they show everywhere. */
import { expect, test, vi } from "vitest";
import { runDistlab } from "../../notebooks/runs/run-distlab";

/** A notebook for each thing that cells need from a kernel. */
const notebookWith = {
  codeUnderFaults: "02-eight-fallacies",
  postgresAndFiles: "17-two-and-three-phase-commit",
  processes: "19-real-systems",
  capstone: "20-capstone",
  promisesAndTimers: "23-testing",
  lab: "24-build-a-store",
  services: "28-design-a-service",
  manyProtocols: "famous-failures",
  incidents: "on-call",
};

test("in a browser every cell shows the same, but for one that needs processes", async () => {
  const { text } = await runDistlab(
    "run",
    ...Object.values(notebookWith),
    "--check",
    "--kernel",
    "browser",
    "--keep-going",
  );
  const failed = [...text.matchAll(/^ {2}cell (\S+) \[\d+\] (?:failed|shows a different output)/gm)].map(
    (match) => match[1],
  );
  expect(failed, text).toEqual(["killed"]);
  expect(text.match(/^✗ /gm), text).toHaveLength(1);
});

test("chapter 05 shows the same in Firefox", async () => {
  vi.stubEnv("FIREFOX", process.env["FIREFOX"] ?? "/usr/bin/firefox-esr");
  const { isOk, text } = await runDistlab("run", "05", "--check", "--kernel", "browser");
  vi.unstubAllEnvs();
  expect(isOk, text).toBe(true);
});
