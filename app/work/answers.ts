/**
 * The reader's answers to exercises, `exercises/NN-slug/name.ts`: opened, saved, reset. No text is lost by any of
 * these.
 */
import { taskOf } from "../course/task";
import type { ExerciseFile, ExerciseReset, KeptText } from "../course/contract";
import { keepFile, keepText, keptPlaces, keptTexts } from "./kept";
import { Missing, type Store } from "./store";

export type ExerciseSave =
  | { readonly kind: "saved"; readonly file: ExerciseFile }
  /** A conflict: the file has changed since the base version, so nothing was written. */
  | { readonly kind: "newer"; readonly file: ExerciseFile };

const idPattern = /^[a-z0-9]+(?:-[a-z0-9]+)*\/[a-z0-9]+(?:-[a-z0-9]+)*$/;

/**
 * The path of an exercise's answer.
 * @throws Missing if the id is malformed
 */
export function exercisePath(id: string): string {
  if (!idPattern.test(id)) throw new Missing(`"${id}" is not an exercise's id.`);
  return `exercises/${id}.ts`;
}

/** Normalizes line endings, since the page's editor uses only LF. */
const unixLines = (text: string): string => text.replaceAll("\r\n", "\n");

/** Thrown to abort a save when the file has changed. */
class Newer extends Error {}

export class Answers {
  /** @param stubOf returns an exercise's stub; null if the exercise has no file */
  constructor(
    private readonly store: Store,
    private readonly stubOf: (id: string) => Promise<string | null>,
  ) {}

  /** @throws Missing */
  async file(id: string): Promise<ExerciseFile> {
    const path = exercisePath(id);
    const [given, mine, kept] = await Promise.all([
      this.stubOf(id),
      this.store.read(path),
      keptPlaces(this.store, path),
    ]);
    const stub = given === null ? null : unixLines(given);
    // A file that was deleted counts as untouched: the stub is shown, and the first save brings the file back.
    const text = mine?.text ?? stub;
    if (text === null) throw new Missing(`There is no exercise "${id}" with a file.`);
    const content = unixLines(text);
    return {
      id,
      path,
      content,
      version: mine?.version ?? this.store.versionOf(content),
      pristine: content === stub,
      task: stub === null ? null : taskOf(stub),
      keptCount: kept.length,
    };
  }

  /**
   * Whether the reader has changed the file; null if the exercise has none.
   * @param hasFile whether the exercise has a file, if the caller knows
   */
  async started(id: string, hasFile?: boolean): Promise<boolean | null> {
    if (hasFile === false) return null;
    // Without an answer file, there is no need to load the stub.
    if (hasFile === true && (await this.store.read(exercisePath(id))) === null) return false;
    const file = await this.file(id).catch(() => null);
    return file === null ? null : !file.pristine;
  }

  /** @param base the version that the edit is based on */
  save(id: string, content: string, base: string): Promise<ExerciseSave> {
    const verify = async (): Promise<void> => {
      if ((await this.file(id)).version !== base) throw new Newer();
    };
    return this.store.inTurn(async () => {
      try {
        await verify();
        await this.store.write(exercisePath(id), content, undefined, verify);
        return { kind: "saved", file: await this.file(id) };
      } catch (error) {
        if (!(error instanceof Newer)) throw error;
        return { kind: "newer", file: await this.file(id) };
      }
    });
  }

  /** Restores the stub, after backing up the answer. */
  reset(id: string): Promise<ExerciseReset> {
    return this.replace(id);
  }

  /**
   * Replaces the answer, after backing it up.
   * @param text default: the stub
   */
  replace(id: string, text?: string): Promise<ExerciseReset> {
    return this.store.inTurn(async () => {
      const { path, pristine } = await this.file(id);
      const next = text ?? (await this.stubOf(id));
      if (next === null) throw new Missing(`There is no stub of "${id}" to go back to.`);
      const kept = pristine ? null : await keepFile(this.store, path);
      await this.store.write(path, next);
      return { ...(await this.file(id)), kept };
    });
  }

  /** The answer's backups, newest first. */
  async kept(id: string): Promise<readonly KeptText[]> {
    return keptTexts(this.store, (await this.file(id)).path);
  }

  /** Backs up a text of the answer, and returns all its backups. */
  async keep(id: string, content: string): Promise<readonly KeptText[]> {
    const { path } = await this.file(id);
    await this.store.inTurn(() => keepText(this.store, path, content));
    return this.kept(id);
  }
}
