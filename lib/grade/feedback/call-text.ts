/** Formats an answer's calls: the initial state, then each call with its result. */
import { sameData } from "../../model/data";
import type { Data } from "../../model/data";
import { truncate } from "../../text/truncate";
import { codeStyle, formatValue } from "../../trace/brief";
import { argumentsOf, replyOf } from "./call-log";
import type { Call } from "./call-log";
import { isRecord } from "./difference";
import type { GuestEffect } from "../realm/guest";

const places = ["first", "second", "third", "fourth"];

/** @param index from 0 */
export const argumentPlace = (index: number): string =>
  places[index] === undefined ? `argument ${index + 1}` : `its ${places[index]} argument`;

/** Marks the first call with a wrong result: its index, and the text shown beside it. */
export interface Mark {
  readonly at: number;
  /** Which of the calls of one `callAll`. Default: the last. */
  readonly part?: number;
  readonly text: string;
}

const valueMost = 900;
const effectsMost = 12;

/** Formats plain data as source code. */
export function codeText(value: Data | undefined): string {
  return truncate(fullCodeText(value), valueMost);
}

const fullCodeText = (value: Data | undefined): string => formatValue(value, { ...codeStyle, text: argumentText });

/** As in `codeStyle`, and decodes the placeholders for `undefined` and for a `Code` argument, such as a function. */
function argumentText(value: unknown): string | undefined {
  const placeholder = value as { readonly $undefined?: Data; readonly $defined?: Data } | null | undefined;
  if (placeholder?.$undefined === true) return "undefined";
  return typeof placeholder?.$defined === "number" ? "…" : codeStyle.text(value);
}

const isName = (text: string): boolean => /^[a-z_$][\w$]*$/i.test(text);

/** Formats a property access: `.name` or `["name"]`. */
export const fieldText = (name: string): string => (isName(name) ? `.${name}` : `[${JSON.stringify(name)}]`);

/** Formats the calls of one case. */
export interface CallWriter {
  readonly objects: ReadonlyMap<number, string>;
  /** Arguments that several calls share: `config = { … }`. */
  readonly shared: readonly string[];
  /** A call with its result: one line, or one for each call of a `callAll`. */
  readonly written: (call: Call) => string[];
}

export function callWriter(calls: readonly Call[]): CallWriter {
  const objects = objectNames(calls);
  const shared = sharedArguments(calls);
  const writtenCall = (call: Call): string[] => {
    const { kind, name, draft, out } = call.request;
    const object = objects.get(call.objectId);
    if (kind === "calls") return madeTogether(call, object);
    const given = argumentsOf(call).map((argument, index) => {
      if (index === out) return "out";
      return draft === true && index === 0 ? "state" : (shared.get(codeText(argument)) ?? codeText(argument));
    });
    const callee = [object, name].filter(Boolean).join(kind === "create" ? " = " : ".");
    return [`${callee}(${given.join(", ")})${outcomeOf(call)[0] ?? ""}`];
  };
  return { objects, shared: [...shared].map(([text, name]) => `${name} = ${text}`), written: writtenCall };
}

/** What a call has sent, saved or thrown. */
export function effectsOf(call: Call): readonly string[] {
  const reply = replyOf(call);
  if (reply.kind === "handled") return reply.effects.slice(0, effectsMost).map((effect) => effectText(effect));
  return outcomeOf(call).slice(1).filter(Boolean);
}

/** One line for each call, and below a handler's call one line for each thing that it did. */
export function callLines(calls: readonly Call[], mark?: Mark): readonly string[] {
  const writer = callWriter(calls);
  const lines = writer.shared.map((line) => `${indent}${line}`);
  let state: Data | undefined;
  let number = 0;
  for (const [at, call] of calls.entries()) {
    const { kind, draft } = call.request;
    // The protocol whose handler is tried is made by the check: the handler's call says enough.
    if (kind === "create" && !writer.objects.has(call.objectId)) continue;
    const args = argumentsOf(call);
    const reply = replyOf(call);
    // Collapse identical calls, such as `empty()` for each of five replicas.
    const isAgain = kind === "call" && call.objectId === 0 && args.length === 0 && at !== mark?.at;
    if (isAgain && calls[at - 1]?.asked === call.asked && calls[at - 1]?.said === call.said) continue;
    if (draft === true && !(state !== undefined && sameData(state, args[0]!))) {
      lines.push(...(state === undefined ? [] : [""]), `${indent}state = ${codeText(args[0])}`);
    }
    if (draft === true) state = reply.kind === "handled" ? (reply.state as Data) : args[0];
    const done = outcomeOf(call).slice(1);
    const made = writer.written(call);
    if (at === mark?.at && mark.part !== undefined) made.splice(mark.part + 1);
    if (kind === "calls") lines.push(`${indent}(The next results are read only after the last of these calls.)`);
    if (at === mark?.at) made.push(`${made.pop()}   ✗ ${mark.text}`);
    lines.push(...made.map((line) => `${String((number += 1)).padStart(3)}. ${line}`));
    lines.push(...done.map((line) => `${indent}  ${line}`));
  }
  return lines;
}

const indent = "     ";

/** A check's own lines, numbered as calls are. */
export const numberedSteps = (steps: readonly string[]): readonly string[] =>
  steps.map((step, at) => `${String(at + 1).padStart(3)}. ${step}`);

/** Formats a call's outcome: first the suffix of its line, then the lines below it. */
function outcomeOf(call: Call): readonly string[] {
  const reply = replyOf(call);
  if (reply.kind === "fault") {
    if (reply.fault !== "changed an argument") return ["", reply.message];
    const index = Number(reply.message);
    return ["", `changes ${argumentPlace(index)}, which was ${codeText(argumentsOf(call)[index])}`];
  }
  if (reply.kind !== "value" && reply.kind !== "handled") return [];
  const returned = reply.value === undefined ? "" : ` → ${codeText(reply.value as Data)}`;
  if (reply.kind === "value") return [returned];
  const changed = call.request.draft === true ? changes("state", argumentsOf(call)[0], reply.state as Data) : [];
  const done = [...changed, ...reply.effects.map((effect) => effectText(effect))];
  if (done.length === 0 && returned === "") return ["", "does nothing"];
  const more = done.length > effectsMost ? [`… and ${done.length - effectsMost} more`] : [];
  return [returned, ...done.slice(0, effectsMost), ...more];
}

/** Formats each call of a `callAll`. */
function madeTogether(call: Call, object: string | undefined): string[] {
  const reply = replyOf(call);
  const values = reply.kind === "value" ? (reply.value as readonly Data[]) : [];
  return (argumentsOf(call) as readonly (readonly Data[])[]).map(([name, ...args], index) => {
    const result = index < values.length ? ` → ${codeText(values[index])}` : "";
    return `${[object, name].filter(Boolean).join(".")}(${args.map((one) => codeText(one)).join(", ")})${result}`;
  });
}

function changes(path: string, before: Data | undefined, after: Data | undefined, depth = 0): readonly string[] {
  if (after === undefined) return [`${path} is deleted`];
  if (before !== undefined && sameData(before, after)) return [];
  const isShort = depth > 0 && fullCodeText(after).length <= 80;
  if (isShort || !isRecord(before) || !isRecord(after)) return [`${path} becomes ${codeText(after)}`];
  const [old, now] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((name) =>
    changes(`${path}${fieldText(name)}`, old.get(name), now.get(name), depth + 1),
  );
}

function effectText([method, ...args]: GuestEffect): string {
  const [first = "", second = ""] = args.map((argument) => codeText(argument as Data));
  if (method === "send") return `sends ${second} to ${first}`;
  if (method === "setTimer") return `sets the timer ${first} to ${second} ms`;
  if (method === "cancelTimer") return `cancels the timer ${first}`;
  return method === "save" ? `saves ${first}` : `calls out.${method}(${first})`;
}

/** `createCache(2)` makes `cache`, or `cache1` and `cache2`; `createReplica("A")` makes `A`. */
function objectNames(calls: readonly Call[]): ReadonlyMap<number, string> {
  const handled = new Set(calls.filter(({ request }) => request.kind === "handle").map(({ objectId }) => objectId));
  const made = calls.filter(({ request, objectId }) => request.kind === "create" && !handled.has(objectId));
  const wanted = made.map((call) => {
    const [first] = argumentsOf(call);
    if (typeof first === "string" && isName(first)) return first;
    return /^(?:create|make|new)([A-Z]\w*)$/.exec(call.request.name)?.[1]?.toLowerCase() ?? "made";
  });
  return new Map(
    made.map(({ objectId }, at) => {
      const alike = (name: string): boolean => name === wanted[at];
      const number = wanted.filter(alike).length > 1 ? wanted.slice(0, at + 1).filter(alike).length : "";
      return [objectId, `${wanted[at]}${number}`];
    }),
  );
}

/** The settings that several calls of handlers are given, by their text: they are written once, under a name. */
function sharedArguments(calls: readonly Call[]): ReadonlyMap<string, string> {
  const handled = calls.filter(({ request }) => request.kind === "handle" && request.out !== -1);
  const texts = handled.flatMap((call) => {
    const last = argumentsOf(call).findLast((argument, index) => index > 0 && argument !== null);
    return isRecord(last) && !("kind" in last) ? [codeText(last)] : [];
  });
  const [first] = texts;
  const isShared = first !== undefined && texts.length > 1 && texts.every((text) => text === first);
  return new Map(isShared ? [[first, "config"]] : []);
}
