/** Runs the checks that a notebook declares (`checkContract` with `assumes`) beyond their bounds, and judges the results. */
import { emptyKernelValues, planOf } from "../../../app/notebook/dependencies/analysis";
import { textOf } from "../../../app/notebook/display";
import { joinMultiline } from "../../../app/notebook/notebook";
import type { Cell, MimeBundle, Notebook } from "../../../app/notebook/notebook";
import type { Widened } from "../../../lib/verify/explore/widen-faults";
import { startSharingKernel, type SharingKernel } from "../../support/shared-compiler";

/** What a declared check found, as the kernel reports it. */
export interface Found {
  /** The constant that holds the check. */
  readonly name: string;
  /** The id of the cell that declares it. */
  readonly cell?: string;
  readonly bounds: string;
  readonly assumes: Readonly<Record<string, string>>;
  readonly verdicts: readonly { readonly property: string; readonly kind: string; readonly outcome: string }[];
  readonly isComplete: boolean;
  /** Each removed part, with the property that then breaks. */
  readonly parts: readonly { readonly name: string; readonly breaks?: string }[];
  readonly widened: readonly Widened[];
}

export const declaresCheck = ({ kind, source }: Cell): boolean => kind === "code" && /\bassumes[:,]/.test(source);

/** A cell that prints what the declared checks among these constants find. A constant may also hold a list of checks. */
const reportingCell = (names: readonly string[]): string => `
console.log(JSON.stringify(Object.entries({ ${names.join(", ")} } as Record<string, any>)
  .flatMap(([name, value]): [string, any][] =>
    Array.isArray(value) ? value.map((item, index) => [name + "[" + index + "]", item]) : [[name, value]])
  .filter(([, value]) => typeof value?.widen === "function")
  .map(([name, check]) => ({
    name,
    bounds: check.own.bounds,
    assumes: check.assumes,
    isComplete: check.own.complete,
    verdicts: check.own.verdicts.map(({ property, kind, outcome }: any) => ({ property, kind, outcome })),
    parts: check.parts.map(({ name, exploration }: any) => ({ name, breaks: exploration.violation?.property })),
    widened: check.widen(),
  }))));`;

async function printedBy(kernel: SharingKernel, source: string): Promise<string> {
  const { status, outputs } = await kernel.execute(source);
  const text = (outputs as readonly { text?: unknown; evalue?: string; data?: MimeBundle }[])
    .map((output) => joinMultiline(output.text ?? output.evalue ?? textOf(output.data ?? {})))
    .join("");
  if (status !== "ok") throw new Error(`this cell failed:\n${source}\n${text}`);
  return text;
}

/** Runs the cells of the summary and those that declare a check, after the cells that they need. */
export async function runDeclaredChecks({ cells }: Notebook): Promise<readonly Found[]> {
  const code = cells.filter(({ kind }) => kind === "code");
  const targets = code.filter((cell) => declaresCheck(cell) || cell.id.startsWith("summary-check"));
  const plan = planOf(
    code,
    emptyKernelValues,
    targets.map(({ id }) => id),
  );
  const found: Found[] = [];
  const kernel = await startSharingKernel();
  try {
    await printedBy(kernel, plan.imports);
    for (const cell of code.filter(({ id }) => plan.cells.includes(id))) {
      await printedBy(kernel, cell.source);
      if (!targets.includes(cell)) continue;
      const names = [...cell.source.matchAll(/^const (\w+)\b/gm)].map(([, name]) => name!);
      const checks = JSON.parse(await printedBy(kernel, reportingCell(names))) as Found[];
      for (const check of checks) found.push({ ...check, cell: cell.id });
    }
  } finally {
    await kernel.shutdown();
  }
  return found;
}

const plain = (text: string): string => text.replaceAll(/[*`]/g, "").replaceAll(/\s+/g, " ").toLowerCase();

/** What is wrong with a check, whatever its record says. `prose` is the text that must state its assumptions. */
export function faultsOf({ name, assumes, verdicts, isComplete, parts, widened }: Found, prose: string): string[] {
  const isBroken = verdicts.some(
    ({ kind, outcome }) => outcome !== "held" && (outcome !== "unknown" || kind !== "canAlwaysReach"),
  );
  const mustFinish = ({ change }: Widened): boolean => /^(?:nothing more|the control)/.test(change);
  return [
    ...(isComplete && !isBroken ? [] : ["it does not hold within its own bounds"]),
    ...(verdicts.some(({ kind }) => kind === "always") ? [] : ["it checks no invariant (always)"]),
    ...Object.values(assumes)
      .filter((sentence) => !plain(prose).includes(plain(sentence)))
      .map((sentence) => `the text does not state the assumption "${sentence}"`),
    ...parts.filter(({ breaks }) => breaks === undefined).map((part) => `nothing breaks without "${part.name}"`),
    ...widened
      .filter(({ outcome }) => outcome === "unexplained")
      .map(({ change, detail, run }) => `with ${change}, "${detail}" breaks, and no assumption explains it:\n${run}`),
    ...widened
      .filter((one) => mustFinish(one) && one.detail?.startsWith("nothing breaks within"))
      .map(({ change }) => `the search with ${change} does not finish; give it a smaller system`),
  ].map((fault) => `${name}: ${fault}`);
}

/** The record of a check. It has no numbers of states, which change with the library's internals. */
export function recordOf({ name, bounds, assumes, verdicts, parts, widened }: Found): string {
  return [
    `${name}: ${verdicts.map(({ property }) => property).join("; ")}`,
    `  ${bounds}`,
    ...Object.entries(assumes).map(([assumption, sentence]) => `  assumes ${assumption}: ${sentence}`),
    ...widened.map(({ change, outcome, detail }) => `  with ${change}: ${outcome}${detail ? `: ${detail}` : ""}`),
    ...parts.map((part) => `  without "${part.name}": breaks: ${part.breaks}`),
    "",
  ].join("\n");
}
