/**
 * A user may copy a built-in model and replace its rule, as in `{ ...models.queue(), apply: lastInFirstOut }`. The copy
 * inherits shortcuts such as `prepare`, which describe the built-in rule, and with which a checker would never call the
 * new one. `withoutInheritedRules` removes them.
 */
import type { HistoryModel } from "./model";

type ModelFields = { readonly [field: string]: object | undefined };

/** The fields that state a model's rule, or a consequence of it that a checker relies on. */
const ruleFields = ["apply", "next", "prepare", "values", "overwrites", "readOnly"];
/** All other fields of `ModelBase`, listed because a spread would miss inherited ones and a class's methods. */
const otherFields = ["name", "initial", "partition", "describe", "perClient", "answers", "describeState"];

/** For each value that a built-in model has in its `ruleFields`, that model. */
const builtInModels = new WeakMap<object, ModelFields>();

/** Lets `withoutInheritedRules` recognise the fields that a copy has from this built-in model. */
export function noteBuiltInRules(model: object): void {
  // A copy, because the user may assign another `apply` to the model itself.
  const fields: ModelFields = { ...model };
  for (const field of ruleFields) if (fields[field]) builtInModels.set(fields[field], fields);
}

/** `model` without the `ruleFields` that it has from a built-in model whose `apply` or `next` it does not use. */
export function withoutInheritedRules(model: HistoryModel): HistoryModel {
  const fields = Object(model) as ModelFields;
  const steps = [fields["apply"], fields["next"]].filter((step) => step !== undefined);
  // A copy may have both `apply` and `next`. The one that the user wrote wins.
  const usedStep = steps.find((step) => !builtInModels.has(step)) ?? steps[0];
  const origin = builtInModels.get(usedStep!);
  const isStale = (field: string): boolean => builtInModels.has(fields[field]!) && fields[field] !== origin?.[field];
  if (!ruleFields.some(isStale)) return model;
  const kept = [...ruleFields, ...otherFields].filter((field) => fields[field] !== undefined && !isStale(field));
  // Bound to `model`, because a user's `next` may call `this.apply`, which the result no longer has.
  const bound = (value: unknown): unknown => (typeof value === "function" ? value.bind(model) : value);
  return Object.fromEntries(kept.map((field) => [field, bound(fields[field])])) as never;
}
