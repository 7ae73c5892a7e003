/** The worker that compiles cells and serves the editor's requests. Its first message holds the type declarations. */
import { answerText } from "../../lib/grade/compiler/answer-text";
import type { BundleOptions } from "../../lib/grade/check-answer";
import { compileAnswer } from "../../lib/grade/compiler/compile";
import type { Bundled } from "../../lib/grade/compiler/compile";
import { faultsBy } from "../../lib/grade/compiler/type-service";
import { Compiler } from "../kernel/compiler";
import { completeReply, inspectReply } from "../kernel/language";
import { setCompilerFiles } from "./compiler-system";
import { prepareGlobals } from "./globals";
import type { FromCompiler, Question, ToCompiler } from "./messages";
import { courseRoot, hear, tell } from "./scope";
import { partsInTab } from "./tslab";

let loaded: Compiler | undefined;
let asked = false;

/**
 * Matches type errors about unions, null or unknown. They are dropped, because the newer compiler in editors narrows
 * types better than this one.
 */
const alternatives = /\||\b(?:null|undefined|unknown)\b/;

function answerTo(compiler: Compiler, question: Question): unknown {
  if (question.kind === "answer") return compiled(compiler, question.answer, question.library);
  if (question.kind === "types") {
    const faults = faultsBy(compiler.tslab.typescript, courseRoot, question.path, question.content);
    return faults.filter(({ message }) => !alternatives.test(message));
  }
  if (question.kind === "objections") return compiler.objections(question.draft, question.declarations);
  if (question.kind === "forget") return compiler.without(question.names, question.declarations);
  const { code, declarations } = question;
  if (question.kind === "prepare") return compiler.prepare(code, declarations, question.repeats);
  const content = { code, cursor_pos: question.position };
  const reply = question.kind === "complete" ? completeReply : inspectReply;
  return reply(compiler, declarations, content);
}

/** Compiles an exercise's answer to a script that counts its steps. */
function compiled(compiler: Compiler, answer: BundleOptions, library: string | null): Bundled {
  const source = answerText(answer);
  if (typeof source !== "string") return source;
  const { name, exports = [], imports = [], lines = false } = answer;
  const options = { source, name, exports, imports, lines, ...(library === null ? {} : { library }) };
  return compileAnswer(compiler.tslab.typescript, options);
}

/** Loads the library's types ahead of the first request. */
function warmUp(): void {
  if (!asked) loaded?.prepare('import * as distlab from "distlab";\ndistlab;', "");
}

function take({ number, question }: ToCompiler): void {
  asked = true;
  let told: FromCompiler;
  try {
    told = { number, answer: answerTo(loaded!, question) };
  } catch (error) {
    told = { number, failure: error instanceof Error ? error.message : String(error) };
  }
  tell(told);
}

prepareGlobals();
hear((data) => {
  if (loaded === undefined) {
    setCompilerFiles(JSON.parse(data as string) as { [path: string]: string });
    loaded = new Compiler(courseRoot, partsInTab);
    setTimeout(warmUp);
  } else take(data as ToCompiler);
});
