/** A file is replaced also where another program holds it for a moment, as virus scanners do on Windows. */
import { expect, test } from "vitest";
import { renameWithRetries } from "../../../lib/real/storage/rename";

/** Refuses so many times. */
function refusing(code: string, times: number) {
  const calls = { count: 0 };
  const move = (): Promise<void> => {
    calls.count += 1;
    return calls.count > times ? Promise.resolve() : Promise.reject(Object.assign(new Error(code), { code }));
  };
  return { move, calls };
}

test.each(["EPERM", "EACCES", "EBUSY"])("on Windows %s is waited out", async (code) => {
  const moment = refusing(code, 2);
  await renameWithRetries("new", "old", { platform: "win32", move: moment.move });
  expect(moment.calls.count).toBe(3);
});

test("on Windows the waiting ends", async () => {
  const forever = refusing("EBUSY", Infinity);
  await expect(renameWithRetries("new", "old", { platform: "win32", move: forever.move })).rejects.toThrow("EBUSY");
});

test("what waiting does not cure is told at once", async () => {
  for (const [platform, code] of [
    ["linux", "EACCES"],
    ["win32", "ENOSPC"],
  ] as const) {
    const { move, calls } = refusing(code, Infinity);
    await expect(renameWithRetries("new", "old", { platform, move })).rejects.toThrow(code);
    expect(calls.count).toBe(1);
  }
});
