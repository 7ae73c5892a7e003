/** Every chapter in a browser's tab: what its cells show there is what they show everywhere. */
// @module-tag release
import { expect, test, vi } from "vitest";
import { runChapters } from "../../notebooks/runs/run-chapters";

test("in a browser every cell shows the same, but for one that needs processes", { timeout: 1_200_000 }, () => {
  const { text } = runChapters("--all", "--check", "--kernel", "browser", "--keep-going");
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
