/** Copying a link in a browser that, like Safari, allows writing only within the click. */
import { afterEach, expect, test, vi } from "vitest";
import { withClipboard } from "../../../../app/page/state/sharing/clipboard";

afterEach(() => vi.unstubAllGlobals());

async function click(make: Parameters<typeof withClipboard>[0]): Promise<string> {
  let [isInClick, held] = [true, "earlier"];
  const allow = (): void => {
    if (!isInClick) throw new Error("NotAllowedError");
  };
  const clipboard = {
    async write([item]: { parts: Record<string, Promise<Blob>> }[]) {
      allow();
      held = await (await item!.parts["text/plain"]!).text();
    },
    async writeText(text: string) {
      allow();
      held = text;
    },
  };
  vi.stubGlobal("navigator", { clipboard });
  vi.stubGlobal("ClipboardItem", function (parts: object) {
    return { parts };
  });
  const done = withClipboard(make);
  isInClick = false;
  await done;
  return held;
}

test("a link that is made after the click is copied", async () => {
  const held = await click(async (copy) => {
    await new Promise((resolve) => setTimeout(resolve));
    expect(await copy("link")).toBe(true);
  });
  expect(held).toBe("link");
});

test("where no link is made, the clipboard stays as it is", async () => {
  expect(await click(async () => undefined)).toBe("earlier");
});
