/** Parses course.json and checks it against its schema, whose descriptions say what to write instead of a mistake. */
import { Ajv, type ErrorObject } from "ajv";
import { nearest } from "../../../lib/base/options/nearest";
import { messageOf } from "../../../lib/base/text/error-message";
import { decodeText, firstUnreadLine } from "../encoding";
import schema from "./course.schema.json";
import { PlanError, type Week } from "./plan";

/** A chapter or an exercise, as the teacher names it. */
export type Name = string | number;

export interface WeekEntry {
  readonly title: string;
  readonly note?: string | undefined;
  readonly read?: readonly Name[];
  readonly handIn?: readonly Name[];
  readonly due?: string | undefined;
  readonly extendedUntil?: string | undefined;
  readonly publish?: Week["publish"];
}

/** course.json as it is written. course.schema.json describes each field. */
export interface PlanFile {
  readonly $schema?: string;
  /** Decides what a chapter in `handIn` and `release` stands for (`chapterMeaningIn`). */
  readonly version?: 2;
  readonly title: string;
  readonly timeZone?: string | undefined;
  readonly roster?: string;
  readonly groups?: string;
  readonly weeks: readonly WeekEntry[];
  readonly leaveOut?: readonly Name[] | "others";
  readonly release?: readonly Name[];
  readonly include?: readonly string[];
}

interface SchemaNode {
  readonly description: string;
  readonly properties: Readonly<Record<string, SchemaNode>>;
}

const isPlanFile = new Ajv({
  verbose: true,
  allErrors: true,
  allowUnionTypes: true,
  meta: false,
  validateSchema: false,
}).compile<PlanFile>(schema);

/** @throws PlanError for the first mistake */
export function parsePlanFile(bytes: Buffer): PlanFile {
  const value = parseJson(decode(bytes));
  if (isPlanFile(value)) return value;
  // A misspelt field also makes the right one missing, and the misspelling is the better message.
  const errors = isPlanFile.errors!;
  throw explain(errors.find(({ keyword }) => keyword === "additionalProperties") ?? errors[0]!);
}

function decode(bytes: Buffer): string {
  const line = firstUnreadLine(bytes);
  if (line !== undefined) throw new PlanError("", `line ${line} is not UTF-8 text; save it as UTF-8`);
  return decodeText(bytes);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new PlanError(
      `line ${firstInvalidLine(text.trimEnd().split("\n"))}`,
      'this is not JSON. Look there and in the line above for a comment, a missing or extra comma, or a quote other than "',
    );
  }
}

/** The number of the first line after which the text cannot become JSON. Not every error of `JSON.parse` has a position. */
function firstInvalidLine(lines: readonly string[]): number {
  const index = lines.findIndex((_, last) => {
    const start = lines.slice(0, last + 1).join("\n");
    try {
      JSON.parse(start);
      return false;
    } catch (error) {
      return !new RegExp(`end of JSON input|position ${start.length}\\b`).test(messageOf(error));
    }
  });
  return index < 0 ? lines.length : index + 1;
}

function explain({ instancePath, keyword, params, parentSchema, data }: ErrorObject): PlanError {
  const [, week, field] = /^(?:\/weeks\/(\d+))?(?:\/([^/]+))?/.exec(instancePath)!;
  const place = [...(week === undefined ? [] : [`week ${Number(week) + 1}`]), ...(field ? [`"${field}"`] : [])].join(
    ", ",
  );
  const { description, properties } = parentSchema as SchemaNode;
  if (keyword === "required") {
    const name = String(params["missingProperty"]);
    return new PlanError(place, `"${name}" is missing; add ${properties[name]!.description}`);
  }
  if (keyword !== "additionalProperties")
    return new PlanError(place, `found ${JSON.stringify(data).slice(0, 60)}; write ${description}`);
  const name = String(params["additionalProperty"]);
  const names = Object.keys(properties).filter((one) => one !== "$schema");
  const meant = nearest(name, names);
  return new PlanError(
    place,
    `there is no field "${name}"; ${meant ? `did you mean "${meant}"?` : `the fields are ${names.join(", ")}`}`,
  );
}
