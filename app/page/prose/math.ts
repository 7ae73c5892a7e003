/**
 * `$…$` and `$$…$$` in prose. markdown-it only finds them and leaves a marked element; the renderer (Temml, to MathML)
 * is loaded with the first formula, because most chapters that have none should not pay for it.
 */
import type { MarkdownIt, StateBlock, StateInline } from "markdown-it";
import { isPrerendering } from "../state/navigation/address";

/** A dollar opens when no blank follows it, and closes when no blank precedes and no digit follows ("5 $ and 6 $"). */
function parseInlineMath(state: StateInline, silent: boolean): boolean {
  const { src, pos } = state;
  if (src[pos] !== "$" || src[pos + 1] === "$" || /\s/.test(src[pos + 1] ?? " ")) return false;
  let closeIndex = pos + 1;
  for (;;) {
    closeIndex = src.indexOf("$", closeIndex);
    if (closeIndex < 0 || closeIndex > state.posMax) return false;
    if (src[closeIndex - 1] !== "\\" && !/\s/.test(src[closeIndex - 1]!) && !/\d/.test(src[closeIndex + 1] ?? ""))
      break;
    closeIndex += 1;
  }
  if (!silent) state.push("math_inline", "math", 0).content = src.slice(pos + 1, closeIndex);
  state.pos = closeIndex + 1;
  return true;
}

/** `$$` on a line of its own up to the next `$$`, or both on one line. */
function parseBlockMath(state: StateBlock, startLine: number, endLine: number, silent: boolean): boolean {
  const lineAt = (line: number): string =>
    state.src.slice(state.bMarks[line]! + state.tShift[line]!, state.eMarks[line]);
  const first = lineAt(startLine);
  if (!first.startsWith("$$")) return false;
  const lines: string[] = [];
  let line = startLine;
  let text = first.slice(2);
  while (!text.trimEnd().endsWith("$$")) {
    lines.push(text);
    line += 1;
    if (line >= endLine) return false;
    text = lineAt(line);
  }
  lines.push(text.trimEnd().slice(0, -2));
  if (silent) return true;
  state.push("math_block", "math", 0).content = lines.join("\n").trim();
  state.line = line + 1;
  return true;
}

export function mathRules(markdown: MarkdownIt): void {
  markdown.inline.ruler.after("escape", "math_inline", parseInlineMath);
  markdown.block.ruler.after("blockquote", "math_block", parseBlockMath, {
    alt: ["paragraph", "reference", "blockquote"],
  });
  const escape = (text: string): string => markdown.utils.escapeHtml(text);
  markdown.renderer.rules["math_inline"] = (tokens, index) =>
    `<span class="math">${escape(tokens[index]!.content)}</span>`;
  markdown.renderer.rules["math_block"] = (tokens, index) =>
    `<p><span class="math math-display">${escape(tokens[index]!.content)}</span></p>`;
}

let temml: typeof import("temml").default | null = null;

/** Preloads Temml, so that formulas render synchronously. */
export async function loadMath(): Promise<void> {
  temml ??= (await import("temml")).default;
}

function renderFormula(source: string, element: HTMLElement, throwOnError = false): void {
  temml!.render(source, element, { displayMode: element.classList.contains("math-display"), throwOnError });
  for (const letter of element.querySelectorAll("mi:not([mathvariant])")) {
    if ([...(letter.textContent ?? "")].length === 1) letter.classList.add("math-letter");
  }
}

function renderFormulas(elements: readonly HTMLElement[]): void {
  for (const element of elements) {
    const source = element.textContent ?? "";
    element.dataset["done"] = "";
    try {
      renderFormula(source, element, true);
    } catch {
      renderFormula(source, element);
      // In a browser, Temml comes without the macros that no chapter uses: a sixth of its size.
      if (isPrerendering) continue;
      Object.assign(globalThis, { temml });
      void import("./rare-math").then(() => renderFormula(source, element));
    }
  }
}

/** Turns the marked elements below `root` into formulas. */
export function renderMath(root: ParentNode): void {
  const elements = [...root.querySelectorAll<HTMLElement>(".math:not([data-done])")];
  if (elements.length === 0) return;
  if (temml !== null) return renderFormulas(elements);
  void loadMath().then(() => renderFormulas(elements));
}
