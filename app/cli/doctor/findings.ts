/** The result of one check of `distlab doctor`. */

/** `optional` means missing, but needed only for the feature named in `detail`. */
export type Status = "ok" | "missing" | "optional";

export interface Finding {
  readonly name: string;
  readonly status: Status;
  /** What was found, or what is wrong. */
  readonly detail: string;
  /** How to fix the problem, in one line. Empty if the status is "ok". */
  readonly remedy: string;
}

export const fine = (name: string, detail: string): Finding => ({ name, status: "ok", detail, remedy: "" });

export const missing = (name: string, detail: string, remedy: string): Finding => ({
  name,
  status: "missing",
  detail,
  remedy,
});

export const optional = (name: string, detail: string, remedy: string): Finding => ({
  name,
  status: "optional",
  detail,
  remedy,
});
