/**
 * A user may copy a built-in model and replace its rule, as in `{ ...models.queue(), apply: lastInFirstOut }`. The copy
 * inherits shortcuts such as `prepare`, which describe the built-in rule, and with which a checker would never call the
 * new one. `withoutInheritedRules` removes them.
 */
import type { HistoryModel } from "./model";

const stepFields = ["apply", "next"];
/** The fields that state a model's rule, or a consequence of it that a checker relies on. */
const ruleFields = [...stepFields, "prepare", "values", "overwrites", "readOnly"];

/** The values that built-in models have in their `ruleFields`. */
const builtInRules = new WeakSet<object>();

/** Lets `withoutInheritedRules` recognise the fields that a copy has from this built-in model. */
export function noteBuiltInRules(model: object): void {
  for (const field of ruleFields) if (field in model) builtInRules.add(Reflect.get(model, field));
}

/** If `model` has an `apply` or `next` of the user's own, a copy without built-in `ruleFields`. Otherwise `model`. */
export function withoutInheritedRules(model: HistoryModel): HistoryModel {
  const fields: { readonly [field: string]: object } = { ...(model as object) };
  const inherited = ruleFields.filter((field) => builtInRules.has(fields[field]!));
  const hasOwnStep = stepFields.some((field) => fields[field] && !inherited.includes(field));
  if (!hasOwnStep || inherited.length === 0) return model;
  return Object.fromEntries(Object.entries(fields).filter(([field]) => !inherited.includes(field))) as never;
}
