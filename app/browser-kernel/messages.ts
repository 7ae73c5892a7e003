/** The messages between the page and its two workers: one worker compiles cells, the other runs them. */
import type { ExerciseResult } from "../course/contract";
import type { BundleOptions, TypedFile, TypeFault } from "../../lib/grade/check-answer";
import type { Bundled } from "../../lib/grade/compiler/compile";
import type { Outline } from "../../lib/grade/score";
import type { Found, JudgeLimits, Task, Told } from "../../lib/grade/processes/messages";
import type { Draft } from "../kernel/asked";
import type { PreparedCell } from "../kernel/prepared";

/** A lazily loaded part of the library: all of it, the figures, or the protocols of one subject. */
export type LibraryPart = "library" | "figures" | `protocols-${string}`;

/** A part that is large and rarely needed, and therefore sent when a cell asks for it. */
export type PartName = LibraryPart | "vega" | "pglite" | "exercises";

/** A run of a cell. */
export interface RunMessage {
  readonly kind: "run";
  /** The run's id, which the worker's replies carry. */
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

/** A request to the library, made outside any cell. */
export interface AskMessage {
  readonly kind: "ask";
  readonly number: number;
  readonly target: string;
  readonly question: object;
}

/** An exercise as the build has prepared it for browsers. */
export interface PublishedExercise {
  /** The checks module, bundled with all its imports except the library. */
  readonly checks: string;
  readonly stub: string;
  readonly outline: Outline;
  /** An expression that makes an object of the values that an answer may import. */
  readonly values: string | null;
}

/** Exercises by id. */
export type PublishedExercises = { readonly [id: string]: PublishedExercise };

export type ToCells =
  | RunMessage
  | PartMessage
  | AskMessage
  /** Writes a file where cells find it, such as the reader's answer to an exercise. */
  | { readonly kind: "file"; readonly path: string; readonly content: string }
  | { readonly kind: "judge"; readonly task: Task }
  | { readonly kind: "reply"; readonly number: number; readonly reply: PageReply }
  /** The page failed to handle the request. */
  | { readonly kind: "reply"; readonly number: number; readonly failure: string };

/** A worker's request to the page, which owns the compiler and starts workers. */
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
  /** Starts the time limit of a running answer; null cancels it. */
  | { readonly kind: "limit"; readonly limitMs: number | null }
  /** The reply to an `AskMessage`; `answer` is null if no handler replied. */
  | { readonly kind: "answered"; readonly number: number; readonly answer: unknown };

/** A request to the compiler. `ToCompiler` adds a number, which the reply repeats. */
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
      /** The cursor's offset, in Unicode characters. */
      readonly position: number;
    };

export interface ToCompiler {
  readonly number: number;
  readonly question: Question;
}

export interface FromCompiler {
  readonly number: number;
  readonly answer?: unknown;
  /** The error message, if the request failed. */
  readonly failure?: string;
}
