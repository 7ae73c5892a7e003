/** The editor's completion and hover tooltips. Both come from the kernel's compiler. */
import {
  autocompletion,
  closeCompletion,
  type CompletionContext,
  type CompletionResult,
} from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Extension, Text } from "@codemirror/state";
import { hoverTooltip, type EditorView, type Tooltip } from "@codemirror/view";
import type { Completions } from "../client/kernel";

/** The editor's requests to the kernel. Positions are offsets in the code. */
export interface KernelHelp {
  complete(code: string, position: number): Promise<Completions | null>;
  /** The tooltip text for the name at this position. */
  inspect(code: string, position: number): Promise<string | null>;
}

/** The code that defines a name, if it is out of sight. A tooltip shows it instead of the name's type. */
export type HelperCode = (name: string) => Promise<HTMLElement | null>;

/** For each editor, the text in which completion is suppressed. An edit makes a new text, which ends that. */
const suppressedDocuments = new WeakMap<EditorView, Text>();

/** Closes the completion list and suppresses it until the next edit. Used when a cell is run. */
export function suppressCompletion(view: EditorView): void {
  suppressedDocuments.set(view, view.state.doc);
  closeCompletion(view);
}

/** Whether to skip completion: in numbers, comments, regular expressions and new names, and right after a string. */
function shouldSkipCompletion(state: EditorState, position: number): boolean {
  const { name, from, to } = syntaxTree(state).resolveInner(position, -1);
  if (name !== "String") return /^(?:Number|LineComment|BlockComment|RegExp|(?:Variable|Type)Definition)$/.test(name);
  const text = state.sliceDoc(from, to);
  return to === position && text.length > 1 && text.endsWith(text[0]!);
}

/** Completes a word that begins no known name with the library's names, which are imported when one is chosen. */
async function fetchImports(help: KernelHelp, context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/[\w$.]+/);
  const isVariable = syntaxTree(context.state).resolveInner(context.pos, -1).name === "VariableName";
  if (word === null || !isVariable || word.text.includes(".") || (word.text.length < 3 && !context.explicit))
    return null;
  const { importingCompletion, libraryNames } = await import("./auto-import");
  return { from: word.from, options: (await libraryNames(help, word.text)).map(importingCompletion) };
}

async function fetchCompletions(
  help: KernelHelp,
  context: CompletionContext,
  offersImports: boolean,
): Promise<CompletionResult | null> {
  const { explicit, pos, state, view } = context;
  const isSuppressed = view !== undefined && suppressedDocuments.get(view) === state.doc;
  if ((isSuppressed || shouldSkipCompletion(state, pos)) && !explicit) return null;
  const prefix = context.matchBefore(/[\w$]+|\.[\w$]*|["'`/][\w@./-]*/);
  if (prefix === null && !explicit) return null;
  const reply = await help.complete(state.doc.toString(), pos).catch(() => null);
  if (context.aborted || reply === null) return null;
  if (reply.matches.length === 0) return offersImports ? fetchImports(help, context) : null;
  // A word that is complete needs no list, even if longer ones begin with it.
  const isCompleteWord = (text: string): boolean => !explicit && reply.matches.includes(text);
  if (isCompleteWord(state.sliceDoc(reply.from, pos))) return null;
  return {
    from: Math.min(reply.from, pos),
    to: Math.max(reply.to, pos),
    options: reply.matches.map((label, index) => {
      const type = reply.types[index] ?? "";
      return type === "" ? { label } : { label, detail: type };
    }),
    validFor: (text) => /^[\w$]*$/.test(text) && !isCompleteWord(text),
  };
}

function tooltipAt(pos: number, content: string | HTMLElement): Tooltip {
  const dom = document.createElement("div");
  dom.className = "hover-help";
  dom.append(content);
  return { pos, above: true, create: () => ({ dom }) };
}

async function fetchTooltip(help: KernelHelp, code: string, position: number, start: number): Promise<Tooltip | null> {
  const text = await help.inspect(code, position).catch(() => null);
  if (text === null || text.trim() === "") return null;
  return tooltipAt(start, text.trim());
}

/** The editor extension for completion and hover tooltips. */
export function kernelHelp(help: KernelHelp, offersImports: boolean, helperCode?: HelperCode): Extension {
  return [
    autocompletion({
      override: [(context) => fetchCompletions(help, context, offersImports)],
      activateOnTypingDelay: 120,
      icons: false,
      // Enter inserts a line break unless the reader has selected a completion.
      selectOnOpen: false,
      interactionDelay: 0,
    }),
    hoverTooltip(
      async ({ state }, position) => {
        const word = state.wordAt(position);
        if (word === null) return null;
        const isName = /^(?:Variable|Type)Name$/.test(syntaxTree(state).resolveInner(word.from, 1).name);
        const code = isName ? await helperCode?.(state.sliceDoc(word.from, word.to)).catch(() => null) : null;
        if (code) return tooltipAt(word.from, code);
        return fetchTooltip(help, state.doc.toString(), word.to, word.from);
      },
      { hoverTime: 350 },
    ),
  ];
}
