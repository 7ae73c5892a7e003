/** The part of `OpenChapter` that chapter commands (restore, copy a link, …) depend on. */
import type { ChapterDocument } from "./document";
import type { Freshness } from "./freshness";
import type { Runner } from "./runner";
import type { Saver } from "./saver";

export interface Notice {
  readonly id: number;
  readonly text: string;
  /** An optional action button. */
  readonly action?: { readonly label: string; readonly act: () => void };
}

export interface ChapterParts {
  readonly id: string;
  readonly isCourse: boolean;
  readonly document: ChapterDocument;
  readonly runner: Runner;
  readonly saver: Saver;
  readonly freshness: Freshness;
  notify(text: string, action?: Notice["action"], forMs?: number): void;
  run(id: string): void;
}
