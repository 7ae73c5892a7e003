/** Chapters in a browser's tab: what their cells show there is what they show everywhere. */
import { expect, test, vi } from "vitest";
import { runChapters } from "../../notebooks/runs/run-chapters";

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

test("in a browser every cell shows the same, but for one that needs processes", { timeout: 1_200_000 }, () => {
  const { text } = runChapters(...Object.values(notebookWith), "--check", "--kernel", "browser", "--keep-going");
  const failed = [...text.matchAll(/^ {2}cell (\S+) \[\d+\] (?:failed|shows a different output)/gm)].map(
    (match) => match[1],
  );
  expect(failed, text).toEqual(["killed"]);
  expect(text.match(/^✗ /gm), text).toHaveLength(1);
});

test("chapter 05 shows the same in Firefox", { timeout: 600_000 }, () => {
  vi.stubEnv("FIREFOX", process.env["FIREFOX"] ?? "/usr/bin/firefox-esr");
  const { status, text } = runChapters("05", "--check", "--kernel", "browser");
  vi.unstubAllEnvs();
  expect(status, text).toBe(0);
});
