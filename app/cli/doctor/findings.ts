/** The result of one check of `distlab doctor`. */

/** "optional" means missing, but needed only for the feature named in `detail`. */
export type FindingStatus = "ok" | "missing" | "optional";

export interface Finding {
  /** The subject of the check, such as "Node" or "port". */
  readonly name: string;
  readonly status: FindingStatus;
  /** What was found, or what is wrong. */
  readonly detail: string;
  /** How to fix the problem, in one line. Empty if the status is "ok". */
  readonly remedy: string;
}

export const okFinding = (name: string, detail: string): Finding => ({ name, status: "ok", detail, remedy: "" });

export const missingFinding = (name: string, detail: string, remedy: string): Finding => ({
  name,
  status: "missing",
  detail,
  remedy,
});

export const optionalFinding = (name: string, detail: string, remedy: string): Finding => ({
  name,
  status: "optional",
  detail,
  remedy,
});
