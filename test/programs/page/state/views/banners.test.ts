/** Which of a chapter's banners a workbench shows, where the reader sees no cells. */
// @vitest-environment-options { "ownProcess": "banners" }
import { mount, texts } from "./dom";
import { signal } from "@preact/signals";
import { expect, test } from "vitest";
import type { OpenChapter } from "../../../../../app/page/state/chapter/chapter";
import { Banners } from "../../../../../app/page/views/chapter/banners";

test.each([
  ["dead", true, ["The code stopped unexpectedly.", "Restart", "Restart and run all", "Run all above"]],
  ["dead", false, []],
  ["unreachable", false, ["The server does not answer."]],
])("with a kernel that is %s, and cells in sight: %s", (kind, showsCells, expected) => {
  const chapter = {
    id: "05-two-generals",
    loading: signal("loaded"),
    kernel: { state: signal({ kind }) },
    saver: { state: signal({ kind: "saved" }) },
    notices: signal([{ id: 1, text: "Restarted; variables were cleared.", action: { label: "Run all above" } }]),
  } as unknown as OpenChapter;
  mount(Banners, { chapter, showsCells });
  expect(texts("strong, button.small")).toEqual(expected);
});
