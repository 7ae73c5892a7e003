/** The worker that cells run in, with the course's library. */
import seedrandom from "seedrandom";
import { answerTo } from "../kernel/asked";
import { CellHost } from "./cell-host";
import { prepareGlobals } from "./globals";
import { judge, writeAnswer } from "./grade";
import { completeLibrary, loadLibrary, needsLaterFiles, provideLibrary } from "./library";
import { provideNode } from "./node/provided";
import { addPart } from "./parts";
import type { AskMessage, FromCells, RunMessage, ToCells } from "./messages";
import { provide } from "./node/require";
import { takeReply } from "./page";
import { hear, tell } from "./scope";

prepareGlobals();
provideNode();
provide("seedrandom", () => seedrandom);
provideLibrary();
const host = new CellHost(tell);

async function answered({ number, target, question }: AskMessage): Promise<FromCells> {
  let answer: unknown = null;
  try {
    await loadLibrary();
    answer = answerTo(target, question) ?? null;
  } catch {
    // Whoever asks is told as if nobody knew.
  }
  return { kind: "answered", number, answer };
}

function run(message: RunMessage): void {
  if (!needsLaterFiles(message)) return host.run(message);
  completeLibrary().then(
    () => host.run(message),
    (error: unknown) => host.run(message, error),
  );
}

hear((data) => {
  const message = data as ToCells;
  switch (message.kind) {
    case "run":
      return run(message);
    case "part":
      return addPart(message);
    case "ask":
      return void answered(message).then(tell);
    case "file":
      return writeAnswer(message.path, message.content);
    case "judge":
      return judge(message.task);
    case "reply":
      return takeReply(message);
  }
});
