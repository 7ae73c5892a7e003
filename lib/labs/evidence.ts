/** The evidence for a lab's failure, as plain data. The page, the terminal and a notebook all show this one model. */

/** What the judge observed when a stage failed. */
export interface LabEvidence {
  /** `error`: a handler threw or never ended. `stall`: something was still missing at the deadline. */
  readonly kind: "violation" | "error" | "stall" | "flood" | "over par" | "undecided";
  /** The rule of the specification that is broken. */
  readonly rule: string;
  /** The kind of run that found it. A shrunk run may have fewer faults than this title names. */
  readonly situation: string;
  /** Whether the run that is shown has fewer steps, faults or requests than the run that was found. */
  readonly isShrunk: boolean;
  /** Missing if only a score is wrong, or only the verdict was asked for. */
  readonly storyboard?: Storyboard;
}

/** The few steps of a run that concern the disputed position, command, order or value. */
export interface Storyboard {
  /** What is disputed, for example `position 2`. Empty if the failure is about the whole run. */
  readonly subject: string;
  /** The answer's file name, once the actions have their lines. */
  readonly file?: string;
  /** How many steps the whole run has. */
  readonly steps: number;
  /** The columns, if any. Each frame has one cell per column. */
  readonly columns: readonly StoryColumn[];
  readonly frames: readonly StoryFrame[];
  /** The end of a stall or a flood. */
  readonly ending?: StoryEnding;
}

/** A row of boxes that every frame shows, such as a part of one server's log. */
export interface StoryColumn {
  /** For example `A's log`. */
  readonly title: string;
  readonly node?: string;
  /** One heading per box, such as its position. */
  readonly headings?: readonly string[];
}

/** One step of the run. */
export interface StoryFrame {
  /** Its number in the whole run, from 1. The first start of a node is step 0. */
  readonly step: number;
  /** The index of its first event in the trace. */
  readonly event: number;
  readonly node: string;
  /** For example `C gets Append from A, sent in step 8`. */
  readonly title: string;
  /** The fields of the message, for example `term=1 prevIndex=0`. */
  readonly message?: string;
  /** The time, and the cut links if they have changed: `326 ms, links cut: A ↔ B, C`. */
  readonly when?: string;
  readonly actions: readonly StoryAction[];
  /** The columns after this step. */
  readonly cells: readonly StoryCell[];
  /** Whether the message and some actions are omitted to save space. */
  readonly isShort?: boolean;
  /** For a repeating step: how often. The frame shows the last time. */
  readonly times?: number;
}

/** One thing that a step did. */
export interface StoryAction {
  /** `note`: what it means for the subject. `change`: a field of the state. `crash`: what a crash cut off. */
  readonly kind: "note" | "change" | "send" | "save" | "timer" | "crash" | "error";
  /** For example `commits position 2`. */
  readonly text: string;
  /** The line of the answer that did it, from 1. At a service, it is the line that sent the request. */
  readonly line?: number;
  /** If `line` is in a short helper function: the line that called it. */
  readonly calledFrom?: number;
  /**
   * How the grader finds the line: a step's event, and `effect 2`, `state.log`, `view.leads` or `error` in that step.
   */
  readonly origin?: readonly [event: number, what: string];
}

/** One column in one frame. */
export interface StoryCell {
  /** The column's boxes; null is an empty slot. */
  readonly boxes: readonly (StoryBox | null)[];
  /** For example `leads epoch 2`, or `down`. */
  readonly caption?: string;
}

/** A log entry, or a record of a service. */
export interface StoryBox {
  readonly text: string;
  /** A second line, for example `epoch 1`. */
  readonly detail?: string;
  readonly isCommitted?: boolean;
  /** Whether it is the disputed one. */
  readonly isMarked?: boolean;
}

/**
 * The repeating steps and final states of a run that makes no progress. The failure's sentence says what is missing.
 */
export interface StoryEnding {
  /** The last step that changed something about the subject. Missing if no step did. */
  readonly lastProgress?: number;
  /** In a shrunk run, messages and timers may be late up to this step. */
  readonly lastFaulty?: number;
  /** The steps that repeat since then. */
  readonly repeats: readonly StoryFrame[];
  /** The servers' timers and states at the end of the run. */
  readonly states: readonly { readonly node: string; readonly text: string }[];
}
