/** What one file carries is the same on every system. */
import { gunzipSync } from "node:zlib";
import { afterEach, expect, test, vi } from "vitest";
import { embedFile } from "../../../app/site/single-file";

afterEach(() => void vi.unstubAllGlobals());

test("packed on Windows, a file has the same bytes", async () => {
  const here = await embedFile("a.txt", "text");
  const Real = CompressionStream;
  /** Writes Windows' number into gzip's header, as zlib does there. */
  function OnWindows(): object {
    const { readable, writable } = new Real("gzip");
    let seen = 0;
    const transform = (part: Uint8Array, out: TransformStreamDefaultController<Uint8Array>): void => {
      if (seen <= 9 && seen + part.length > 9) part[9 - seen] = 10;
      seen += part.length;
      out.enqueue(part);
    };
    return { writable, readable: readable.pipeThrough(new TransformStream({ transform })) };
  }
  vi.stubGlobal("CompressionStream", OnWindows);
  expect(await embedFile("a.txt", "text")).toBe(here);
  const [, packed = ""] = />([^<]+)</.exec(here) ?? [];
  expect(gunzipSync(Buffer.from(packed, "base64")).toString()).toBe("text");
});
