/**
 * Estimates text widths without a browser. The widths are those of DejaVu Sans, which is wider than most readers'
 * fonts, so labels that do not overlap by this estimate do not overlap on screen.
 */

/** Character widths, in thousandths of the font size. */
const widths: { readonly [characters: string]: number } = {
  "ijlI'|": 295,
  "ft.,:;!()[] /\\·": 370,
  'rs-"*?°': 470,
  acegkvxyzJLTF_: 590,
  "bdhnopqu0123456789$+ABCEKPRSVXYZ<>=~^": 680,
  "DGHNOQU&#": 780,
  "mwMW@%→←✕✓…—": 960,
};

const widthByCharacter = new Map<string, number>(
  Object.entries(widths).flatMap(([characters, width]) =>
    [...characters].map((character) => [character, width] as const),
  ),
);

/** The greatest width in pixels that `text` is likely to have. */
export function textWidth(text: string, fontSize: number, bold = false): number {
  let thousandths = 0;
  for (const character of text) thousandths += widthByCharacter.get(character) ?? (character > "\u2e80" ? 1000 : 680);
  return (thousandths * fontSize * (bold ? 1.1 : 1)) / 1000;
}

/** Truncates `text` with an ellipsis if it is wider than `widthMax`. */
export function truncateToWidth(text: string, widthMax: number, fontSize: number, bold = false): string {
  if (textWidth(text, fontSize, bold) <= widthMax) return text;
  const characters = [...text];
  while (characters.length > 1 && textWidth(`${characters.join("")}…`, fontSize, bold) > widthMax) characters.pop();
  return `${characters.join("").trimEnd()}…`;
}

/** Wraps `text` at spaces into lines of at most `widthMax` pixels. A longer word is not broken. */
export function wrapped(text: string, widthMax: number, fontSize: number, bold = false): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const line = lines.at(-1);
    if (line !== undefined && textWidth(`${line} ${word}`, fontSize, bold) <= widthMax)
      lines[lines.length - 1] = `${line} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** How many columns of a terminal `text` takes: two for wide (East Asian) characters, none for combining marks. */
export function columns(text: string): number {
  let count = 0;
  for (const character of text) {
    if (/\p{Mark}/u.test(character)) continue;
    count += /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/.test(
      character,
    )
      ? 2
      : 1;
  }
  return count;
}

export function padEnd(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - columns(text)));
}

export function padStart(text: string, width: number): string {
  return " ".repeat(Math.max(0, width - columns(text))) + text;
}
