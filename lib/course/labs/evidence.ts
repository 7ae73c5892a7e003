/** The evidence for a lab's failure, as plain data. The page, the terminal and a notebook all show this one model. */

/** What the judge observed when a stage failed. */
export interface LabEvidence {
  /**
   * `violation`: a safety rule is broken. `error`: a handler threw or never ended. `stall`: a goal was still unmet at
   * the deadline. `flood`: too many messages or timers. `over par`: a score exceeds its limit. `undecided`: a check
   * gave up.
   */
  readonly kind: "violation" | "error" | "stall" | "flood" | "over par" | "undecided";
  /** The rule of the specification that is broken. */
  readonly rule: string;
  /** The title of the test scenario that failed. A shrunk run may have fewer faults than this title names. */
  readonly situation: string;
  /** Whether the run that is shown has fewer steps, faults or requests than the run that was found. */
  readonly isShrunk: boolean;
  /** The run's relevant steps. Missing if only a score is wrong, or only the verdict was asked for. */
  readonly storyboard?: Storyboard;
}

/** The few steps of a failing run that concern the broken rule. */
export interface Storyboard {
  /** The `step` of the frame to look at first, if the lab names one. */
  readonly opening?: number;
  /** The item that the failure is about, for example `position 2` of a log. Empty if no single item is involved. */
  readonly subject: string;
  /** The name of the learner's file. It is set when the grader adds line numbers to the actions. */
  readonly file?: string;
  /** How many steps the whole run has. */
  readonly steps: number;
  /** The columns, if any. Each frame has one cell per column. */
  readonly columns: readonly StoryColumn[];
  readonly frames: readonly StoryFrame[];
  /** A summary of the run's end, if the run makes no progress or floods the network. */
  readonly ending?: StoryEnding;
  /** Whether the frames are moves in the task's words, numbered from 1, each of which may sum up several steps. */
  readonly isInWords?: boolean;
  /** A hint that follows from this run. */
  readonly hint?: string;
}

/** A row of boxes that every frame shows, such as a part of one server's log. */
export interface StoryColumn {
  /** For example `A's log`. */
  readonly title: string;
  /** The node whose data the column shows. */
  readonly node?: string;
  /** One heading per box, such as its position. */
  readonly headings?: readonly string[];
}

/** One step of the run. */
export interface StoryFrame {
  /** The step's number in the whole run, from 1. The first start of a node is step 0. */
  readonly step: number;
  /** The index of the step's first event in the trace. */
  readonly event: number;
  readonly node: string;
  /** For example `C gets Append from A, sent in step 8`. */
  readonly title: string;
  /** The fields of the message, for example `term=1 prevIndex=0`. */
  readonly message?: string;
  /** The time: `326 ms`. */
  readonly when?: string;
  /** The cut links, if they have changed since the frame before: `links cut: A ↔ B, C`. */
  readonly links?: string;
  readonly actions: readonly StoryAction[];
  /** The columns after this step. */
  readonly cells: readonly StoryCell[];
  /** Whether the message and some actions are omitted to save space. */
  readonly isShort?: boolean;
  /** How often the step occurs, if it repeats. The frame shows the last occurrence. */
  readonly times?: number;
  /** The delays, held requests and pauses that began since the frame before. Each is shown as a row above this one. */
  readonly waits?: readonly string[];
  /** The frame's place by importance, from 0. Where there is little room, the last ones are left out. */
  readonly rank?: number;
}

/** One thing that a step did. */
export interface StoryAction {
  /** `note`: the lab's annotation. `change`: a field of the state changed. `crash`: the node crashed mid-step. */
  readonly kind: "note" | "change" | "send" | "save" | "timer" | "crash" | "error";
  /** For example `commits position 2`. */
  readonly text: string;
  /** For a save: the fields that were on the disk, and that the saved value lacks. */
  readonly erases?: readonly string[];
  /** The line of the learner's code that caused the action, from 1. At a service, the line that sent the request. */
  readonly line?: number;
  /** If `line` is in a short helper function: the line that called it. */
  readonly calledFrom?: number;
  /**
   * The key by which the grader looks up `line`: the index of a step's event in the trace, and a part of that step,
   * such as `effect 2`, `state.log`, `view.leads` or `error`.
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
  /** Whether the box is highlighted as the item that the failure is about. */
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
  /** Whether the mistake lies in an earlier step, so that a short report leaves this summary out first. */
  readonly isMinor?: boolean;
  /** The steps that repeat after `lastProgress`. */
  readonly repeats: readonly StoryFrame[];
  /** The servers' timers and states at the end of the run. */
  readonly states: readonly { readonly node: string; readonly text: string }[];
}

/** The verdict on one small step towards a stage. */
export interface StepVerdict {
  /** `not reached`: no run failed, but the servers never got into a situation that the step is about. */
  readonly state: "passed" | "failed" | "not reached";
  /** The seed of the run that fails. */
  readonly seed?: number;
  /** The index of that run's scenario among the step's. */
  readonly trial?: number;
}
