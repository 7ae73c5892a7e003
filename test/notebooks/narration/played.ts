/** A narrated run as a reader has changed it, with changes from the page's menus, moved controls and edits. */
import { createRandom } from "distlab";
import type { Run } from "distlab";
import type { RunChange } from "../../../lib/explain/what-if/intervention";
import { changeStory, type ChangedStory } from "../../../lib/explain/what-if/narrated-run";
import { editedNotebooks, type Edit } from "../edits";
import type { stories } from "./chapters";
import { falseWordsIn, menusOf } from "./reader";
import { codeOf, runOf, type NarratedRun } from "./shown";

type Story = (typeof stories)[number];
export type Played = NarratedRun & { readonly changed: ChangedStory; readonly variant: string };

export const begin = (shown: NarratedRun, variant = ""): Played => ({
  ...shown,
  variant,
  changed: { run: shown.run, changes: [], story: [] },
});
export const make = (played: Played, change: RunChange): Played => ({
  ...played,
  changed: changeStory(played.run, played.narrator, played.changed, change),
});
export const offered = ({ changed, narrator }: Played, firstStop = 0): readonly RunChange[] =>
  menusOf(changed.run as Run, narrator, firstStop);

/** The run with each control moved, and with each edit that the chapter invites or its story lists. */
export async function variantsOf(
  { chapter, cell, edits }: Story,
  { settings }: NarratedRun,
): Promise<readonly Played[]> {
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
export function* sampleOf(plain: Played, variants: readonly Played[], count: number): Generator<Played> {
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

/** One example of each form of false word, with the way to it. */
export function findings(story: Story, ...groups: Iterable<Played>[]): readonly string[] {
  const found = new Map<string, string>();
  for (const group of groups)
    for (const { changed, narrator, variant } of group)
      for (const text of falseWordsIn(changed.run as Run, narrator, story, variant.startsWith("edited"))) {
        const form = text.replace(/\d+|\b[A-E]\b/g, "");
        if (!found.has(form)) found.set(form, `${text} ← ${[variant, ...changed.story].filter(Boolean).join("; ")}`);
      }
  return [...found.values()];
}
