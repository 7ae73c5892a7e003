/** Plays the reader of each narrated run, with changes from the page's menus. No change is written down here. */
import { createRandom, narrate } from "distlab";
import type { Run } from "distlab";
import type { RunChange } from "../../../lib/explain/what-if/intervention";
import { describe, expect, test } from "vitest";
import { endOf, pendingAt } from "../../../lib/draw/narration/is-outcome-final";
import { changeStory, type ChangedStory } from "../../../lib/explain/what-if/narrated-run";
import { editedNotebooks, type Edit } from "../edits";
import { stories } from "./chapters";
import { falseWordsIn, menusOf } from "./reader";
import { codeOf, runOf, type NarratedRun } from "./shown";

type Story = (typeof stories)[number];
type Played = NarratedRun & { readonly changed: ChangedStory; readonly variant: string };

const begin = (shown: NarratedRun, variant = ""): Played => ({
  ...shown,
  variant,
  changed: { run: shown.run, changes: [], story: [] },
});
const make = (played: Played, change: RunChange): Played => ({
  ...played,
  changed: changeStory(played.run, played.narrator, played.changed, change),
});
const offered = ({ changed, narrator }: Played, firstStop = 0): readonly RunChange[] =>
  menusOf(changed.run as Run, narrator, firstStop);

/** The run with each control moved, and with each edit that the chapter invites or its story lists. */
async function variantsOf({ chapter, cell, edits }: Story, { settings }: NarratedRun): Promise<readonly Played[]> {
  const invited: readonly Edit[] = editedNotebooks.includes(chapter)
    ? (await import(/* @vite-ignore */ `../edits/${chapter}.ts`)).edits
    : [];
  const relevant = invited.filter(
    (edit) =>
      codeOf(chapter, cell).includes(codeOf(chapter, edit.cell).slice(-200)) &&
      edit.replace.every(([before]) => codeOf(chapter, cell).includes(before)),
  );
  return [
    ...settings.map((setting) => begin(runOf(chapter, cell, [], [setting]), setting.join(" = "))),
    ...[...relevant.map(({ replace }) => replace), ...edits.map((edit) => [edit])].map((edit) =>
      begin(runOf(chapter, cell, edit), `edited to “${edit[0]![1].slice(0, 40)}”`),
    ),
  ];
}

/** In turn: one change, two changes, one change of a variant, and a fault with its repair. */
function* sampleOf(plain: Played, variants: readonly Played[], count: number): Generator<Played> {
  const random = createRandom(1, "a reader");
  const pick = <Item>(items: readonly Item[]): Item => items[random.index(items.length)]!;
  const plainMenus = offered(plain);
  // The kind is drawn first, since most entries of the menus cut links.
  const changeOnce = (played: Played, preferred = /./): Played => {
    const menus = played === plain ? plainMenus : offered(played);
    const kinds = [...new Set(menus.map(({ kind }) => kind))];
    const kind = pick(kinds.some((one) => preferred.test(one)) ? kinds.filter((one) => preferred.test(one)) : kinds);
    return make(played, pick(menus.filter((change) => change.kind === kind)));
  };
  for (let made = 0; made < count; made += 4) {
    const once = changeOnce(plain);
    yield* [once, changeOnce(once), changeOnce(pick(variants))];
    yield changeOnce(changeOnce(plain, /crash|pause|cut/), /restart|resume|heal/);
  }
}

function* everySingleChange(plain: Played): Generator<Played> {
  for (const change of offered(plain)) yield make(plain, change);
}

/** One example of each form of false word, with the way to it. */
function findings(story: Story, ...groups: Iterable<Played>[]): readonly string[] {
  const found = new Map<string, string>();
  for (const group of groups)
    for (const { changed, narrator, variant } of group)
      for (const text of falseWordsIn(changed.run as Run, narrator, story, variant.startsWith("edited"))) {
        const form = text.replace(/\d+|\b[A-E]\b/g, "");
        if (!found.has(form)) found.set(form, `${text} ← ${[variant, ...changed.story].filter(Boolean).join("; ")}`);
      }
  return [...found.values()];
}

function isMet({ changed: { run }, narrator }: Played): boolean {
  const end = endOf(run, narrator);
  return narrator.challenge!.isMet(end) && pendingAt(run, narrator, end) === undefined;
}

/** Searches forwards from a stop, with the task's kinds of action. */
function canBeDone(played: Played, stop: number, depth: number): boolean {
  if (depth === 0) return isMet(played);
  const since = played.changed.changes.at(-1)?.at ?? 0;
  const menus = offered(played, stop).filter(({ at }) => at >= since);
  return played.narrator.challenge!.actions!.some((action) =>
    menus.some((change) => change.kind === action && canBeDone(make(played, change), stop, depth - 1)),
  );
}

for (const story of stories) {
  const { chapter, cell, solution } = story;
  describe(`${chapter} ${cell}`, () => {
    test("sample: no word is false after one or two changes, a moved control or an edit", async () => {
      const plain = begin(runOf(chapter, cell));
      const variants = await variantsOf(story, plain);
      const sample = sampleOf(plain, variants, Number(process.env["DISTLAB_RUNS"] ?? 16));
      expect(findings(story, [plain, ...variants], sample)).toEqual([]);
    });

    test("sample: the story settles, and its task can be done from its stop with its actions", () => {
      const plain = begin(runOf(chapter, cell));
      const { actions, from = /^/ } = plain.narrator.challenge!;
      const { stops, isSettled } = narrate(plain.run, plain.narrator);
      const stop = stops.findIndex(({ text }) => from.test(text));
      expect({ isSettled, hasActions: actions !== undefined, hasStop: stop >= 0 }).toEqual({
        isSettled: true,
        hasActions: true,
        hasStop: true,
      });
      const chosen = plain.settings.filter(([label, value]) =>
        solution.some(({ click, choose, isControl }) => isControl && click.test(label) && choose === String(value)),
      );
      expect(canBeDone(begin(runOf(chapter, cell, [], chosen)), stop, solution.length - chosen.length)).toBe(true);
    });

    test("all: no word is false after any single change, or in a larger sample", { tags: "release" }, async () => {
      const plain = begin(runOf(chapter, cell));
      expect(findings(story, everySingleChange(plain), sampleOf(plain, await variantsOf(story, plain), 100))).toEqual(
        [],
      );
    });
  });
}
