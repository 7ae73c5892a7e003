/** What the page and its two workers say to each other: one worker compiles cells, the other runs them. */
import type { ExerciseResult } from "../course/contract";
import type { BundleOptions, TypedFile, TypeFault } from "../../lib/grade/check-answer";
import type { Bundled } from "../../lib/grade/compiler/compile";
import type { Outline } from "../../lib/grade/score";
import type { Found, JudgeLimits, Task, Told } from "../../lib/grade/processes/messages";
import type { Draft } from "../kernel/asked";
import type { PreparedCell } from "../kernel/prepared";

/** Files of the library that come later: all of them, or the protocols of one subject. */
export type LibraryPart = "library" | "figures" | `protocols-${string}`;

/** A part that is large and rarely needed, and therefore sent when a cell asks for it. */
export type PartName = LibraryPart | "vega" | "pglite" | "exercises";

/** A run of a cell. */
export interface RunMessage {
  readonly kind: "run";
  /** Names the run in what is said of it. */
  readonly run: string;
  readonly code: string;
  readonly executionCount: number;
  readonly cell: PreparedCell;
  /** A silent run publishes nothing. */
  readonly silent: boolean;
  /** The cell's controls, with the values that the reader has chosen. */
  readonly controls: readonly unknown[];
}

export interface PartMessage {
  readonly kind: "part";
  readonly name: PartName;
  /** A script that evaluates to the part's exports; for the exercises, their JSON. */
  readonly script: string;
  /** The part's other files. */
  readonly files: { readonly [name: string]: ArrayBuffer };
}

/** A question to the library that belongs to no cell. */
export interface AskMessage {
  readonly kind: "ask";
  readonly number: number;
  readonly target: string;
  readonly question: object;
}

/** An exercise as the build has prepared it for browsers. */
export interface PublishedExercise {
  /** The module with its checks, with everything that it imports but the library. */
  readonly checks: string;
  readonly stub: string;
  readonly outline: Outline;
  /** An expression that makes an object of the values that an answer may import. */
  readonly values: string | null;
}

/** By their ids. */
export type PublishedExercises = { readonly [id: string]: PublishedExercise };

export type ToCells =
  | RunMessage
  | PartMessage
  | AskMessage
  /** Writes a file where cells find it, such as the reader's answer to an exercise. */
  | { readonly kind: "file"; readonly path: string; readonly content: string }
  | { readonly kind: "judge"; readonly task: Task }
  | { readonly kind: "reply"; readonly number: number; readonly reply: PageReply }
  /** The page could not do what it was asked for. */
  | { readonly kind: "reply"; readonly number: number; readonly failure: string };

/** What only the page can do: it has the compiler, and starts workers. */
export type PageRequest =
  | { readonly compile: BundleOptions }
  | { readonly types: TypedFile }
  | { readonly recordedCheck: string; readonly isQuick: boolean }
  | { readonly judge: Task; readonly limits: JudgeLimits };

export type PageReply = Bundled | readonly TypeFault[] | Found | ExerciseResult | null;

export type FromCells =
  /** A message as Jupyter's kernels publish it; the content is JSON. */
  | { readonly kind: "said"; readonly run: string; readonly type: string; readonly content: string }
  | { readonly kind: "ended"; readonly run: string; readonly ok: boolean }
  | ({ readonly kind: "request"; readonly number: number } & PageRequest)
  | { readonly kind: "told"; readonly told: Told }
  /** An answer runs, and may take so long; null when it has ended. */
  | { readonly kind: "limit"; readonly limitMs: number | null }
  /** The answer is null where nobody knows one. */
  | { readonly kind: "answered"; readonly number: number; readonly answer: unknown };

/** What the compiler is asked; each question has a number, and so has its answer. */
export type Question =
  | { readonly kind: "answer"; readonly answer: BundleOptions; readonly library: string | null }
  | ({ readonly kind: "types" } & Omit<TypedFile, "root">)
  | { readonly kind: "prepare"; readonly code: string; readonly declarations: string; readonly repeats: boolean }
  | { readonly kind: "objections"; readonly draft: Draft; readonly declarations: string }
  | { readonly kind: "forget"; readonly names: readonly string[]; readonly declarations: string }
  | {
      readonly kind: "complete" | "inspect";
      readonly code: string;
      readonly declarations: string;
      /** In Unicode characters. */
      readonly position: number;
    };

export interface ToCompiler {
  readonly number: number;
  readonly question: Question;
}

export interface FromCompiler {
  readonly number: number;
  readonly answer?: unknown;
  /** Why there is no answer. */
  readonly failure?: string;
}
