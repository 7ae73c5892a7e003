/** Printable sheets of generated problems, a different one for each learner, and their key: two pages of HTML. */
import { problems } from "distlab";

export interface SheetsOptions {
  /** The ids of the kinds of problem. Each sheet has a whole round of each. */
  readonly kinds: readonly string[];
  /** The learners. An empty name and id leave a line to write them on. */
  readonly people: readonly { readonly name: string; readonly id: string }[];
  /** With a learner's id, or else name, it decides the problems. */
  readonly seedFrom: string;
  /** The course's address on the web. With it, the key links each problem to its explanation. */
  readonly homepage: string | null;
}

interface Sheet {
  readonly number: number;
  readonly learner: string;
  readonly problems: readonly problems.Problem[];
}

const escaped = (text: string): string => text.replaceAll(/[&<>"]/g, (character) => `&#${character.codePointAt(0)};`);

const style = `
:root { color-scheme: light dark; --bg: Canvas; font: 9.5pt/1.3 Inter, "Segoe UI", system-ui, sans-serif }
@page { margin: 12mm 14mm }
body { max-width: 182mm; margin: 0 auto }
@media screen { body > section { margin: 14mm 0 } }
h1, h2 { margin: 0; font-size: 1em }
h1 { display: flex; justify-content: space-between; gap: 2em; padding-bottom: 4pt; border-bottom: 1px solid; font-size: 1.3em }
p { margin: 3pt 0 }
.sheet + .sheet { break-before: page }
.problems { display: grid; grid-template-columns: 1fr 1fr; gap: 0 8mm }
article, .key { padding-top: 12pt; break-inside: avoid }
h2 small { float: right; font-weight: 400; opacity: 0.6 }
svg { display: block; max-width: 100%; height: auto; zoom: 0.85 }
.choices { display: flex; flex-wrap: wrap; gap: 5pt 14pt; margin-top: 6pt }
.choices span::before { content: ""; display: inline-block; width: 10pt; height: 10pt; margin-right: 4pt; border: 1px solid; border-radius: 3px; vertical-align: -2pt }
ol { margin: 4pt 0 0; columns: 2 }
li { break-inside: avoid }
a { color: inherit }`;

const pageOf = (title: string, sections: readonly string[]): string =>
  `<!doctype html>\n<html lang="en"><meta charset="utf-8"><meta name="generator" content="distlab sheets">` +
  `<title>${title}</title><style>${style}</style>\n${sections.join("\n")}\n</html>\n`;

/** A learner's sheet does not depend on the others, so a class list may grow or be sorted anew. */
function sheetsOf({ kinds, people, seedFrom }: SheetsOptions): readonly Sheet[] {
  const counts = new Map<string, number>();
  return people.map(({ name, id }, index) => {
    const key = id || name;
    const namesakes = counts.get(key) ?? 0;
    counts.set(key, namesakes + 1);
    const seed = JSON.stringify([seedFrom, key, namesakes]);
    return {
      number: index + 1,
      learner: name !== "" && id !== "" ? `${name} (${id})` : key,
      problems: kinds.flatMap((kind) => problems.roundOf(problems.kindOf(kind), seed)),
    };
  });
}

/** A problem in half of a page's width. It names its sheet, in case the pages get mixed. */
function problemHtml({ kind: id, given }: problems.Problem, number: number, sheet: number): string {
  const kind = problems.kindOf(id);
  const { title, setting, pick, figure } = kind.ask(given);
  const { wide, narrow = wide, targets } = figure.toAnimation([])[0]!;
  const listed = kind.choices(given).filter((choice) => !targets?.wide.some((target) => target.choice === choice));
  return (
    `<article><h2><small>sheet ${sheet}</small>${number}. ${escaped(title)}</h2>` +
    `<p>${escaped(setting)} <b>Tick ${escaped(pick)}.</b></p>${narrow}` +
    `<div class="choices">${listed.map((choice) => `<span>${escaped(choice)}</span>`).join("")}</div></article>`
  );
}

function sheetHtml({ number, learner, problems: all }: Sheet): string {
  return (
    `<section class="sheet"><h1><span>${escaped(learner) || "Name:"}</span><span>Sheet ${number}</span></h1>` +
    `<p>A problem is solved if you tick all the right boxes and no others.</p>` +
    `<div class="problems">${all.map((problem, index) => problemHtml(problem, index + 1, number)).join("\n")}</div></section>`
  );
}

function keyHtml({ number, learner, problems: all }: Sheet, homepage: string | null): string {
  const answers = all.map((problem) => {
    const answer = escaped(problems.mark(problem, []).right.join(" · "));
    const fragment = problems.fragmentOf(problem);
    const link = homepage === null ? answer : `<a href="${escaped(homepage)}index.html#${fragment}">${answer}</a>`;
    return `<li data-problem="${fragment}">${link}</li>`;
  });
  return `<section class="key"><h2>Sheet ${number}${learner && `: ${escaped(learner)}`}</h2><ol>${answers.join("")}</ol></section>`;
}

/** The text of each file, by its name. */
export function sheetFiles(options: SheetsOptions): { readonly [name: string]: string } {
  const sheets = sheetsOf(options);
  const heading = "<h1>Key</h1><p>Mark each problem all or nothing. Partial credit would reward ticking every box.</p>";
  return {
    "sheets.html": pageOf("Problem sheets", sheets.map(sheetHtml)),
    "key.html": pageOf("Key to the problem sheets", [
      heading,
      ...sheets.map((sheet) => keyHtml(sheet, options.homepage)),
    ]),
  };
}
