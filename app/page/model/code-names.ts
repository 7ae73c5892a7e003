/**
 * What a name in an answer refers to, by the editor's syntax tree: its definition, and its value in a step of a run.
 */
import type { SyntaxNode, Tree } from "@lezer/common";
import { parser } from "@lezer/javascript";
import type { CheckResult } from "../../../lib/grade/result";

const textOf = (code: string, { from, to }: SyntaxNode): string => code.slice(from, to);
const ancestorsOf = ({ parent }: SyntaxNode): readonly SyntaxNode[] => (parent ? [parent, ...ancestorsOf(parent)] : []);

/** The name that touches this offset. */
export const nameAt = (tree: Tree, offset: number): SyntaxNode | undefined =>
  [tree.resolveInner(offset, 1), tree.resolveInner(offset, -1)].find(({ name }) => /(?:Name|Definition)$/.test(name));

/** `{ term }`, in an object or a pattern, names a variable. */
const isShorthand = (node: SyntaxNode, parent: string): boolean =>
  node.parent?.name === parent && (node.nextSibling === null || node.nextSibling.name === "Equals");
const declaresVariable = (node: SyntaxNode): boolean =>
  /^(?:Variable|Type)Definition$/.test(node.name) ||
  (node.name === "PropertyName" && isShorthand(node, "PatternProperty"));
const isMember = (node: SyntaxNode): boolean =>
  node.name.includes("Property") && !declaresVariable(node) && !isShorthand(node, "Property");

const functions = /^(?:ArrowFunction|Function(?:Declaration|Expression)|MethodDeclaration)$/;

function scopeOf(definition: SyntaxNode): SyntaxNode {
  const scope = ancestorsOf(definition).find(({ name }) =>
    /^(?:Block|Script|SwitchBody|ForStatement|CatchClause|(?:Type)?ParamList)$/.test(name),
  )!;
  return scope.name.endsWith("ParamList") ? scope.parent! : scope;
}

/**
 * A variable or a type is found by its scope. A member is found by its name alone, since the tree has no types: the
 * declarations come first, and from one of them this leads to the next.
 */
export function definitionOf(tree: Tree, code: string, name: SyntaxNode): SyntaxNode | undefined {
  const alike: SyntaxNode[] = [];
  const wanted = textOf(code, name);
  tree.iterate({
    enter: (one) =>
      void (one.to - one.from === wanted.length && textOf(code, one.node) === wanted && alike.push(one.node)),
  });
  if (!isMember(name)) {
    const visible = alike.filter(
      (one) => declaresVariable(one) && scopeOf(one).from <= name.from && name.to <= scopeOf(one).to,
    );
    return visible.toSorted((one, other) => scopeOf(other).from - scopeOf(one).from)[0];
  }
  const isParameterProperty = (one: SyntaxNode): boolean =>
    declaresVariable(one) && /^(?:Privacy|readonly)$/.test(one.prevSibling?.name ?? "");
  const members = alike.filter(
    (one) => one.name.endsWith("PropertyDefinition") || one.parent?.name === "EnumBody" || isParameterProperty(one),
  );
  const classOf = (node: SyntaxNode): number | undefined =>
    ancestorsOf(node).find((one) => one.name === "ClassBody")?.from;
  const declared = members.filter(({ parent }) => parent?.name !== "Property");
  const own = name.parent?.firstChild?.name === "this" ? declared.filter((one) => classOf(one) === classOf(name)) : [];
  const found = [own, declared, members].find(({ length }) => length > 0) ?? [];
  return found[(found.findIndex(({ from }) => from === name.from) + 1) % found.length];
}

/** `["this", "state", "log"]` for `this.state.log`; undefined if a call or an index is part of it. */
function pathOf(code: string, name: SyntaxNode): readonly string[] | undefined {
  if (!isMember(name)) return [textOf(code, name)];
  const written = name.parent?.name === "MemberExpression" ? textOf(code, name.parent) : "";
  return /^[\w$.?!]+$/.test(written) ? written.split(/[?!]?\./) : undefined;
}

/** A part of a value that is written as code; undefined if it is missing or was cut off. */
function partOf(value: string | undefined, [field, ...rest]: readonly string[]): string | undefined {
  if (value === undefined || field === undefined) return value;
  const code = `(${value})`;
  const literal = parser.parse(code).topNode.firstChild?.firstChild?.getChild("Expression");
  if (literal?.name === "ArrayExpression" && field === "length" && !value.includes("…"))
    return String(literal.getChildren("Expression").length);
  const found = literal
    ?.getChildren("Property")
    .find(({ firstChild }) => firstChild && textOf(code, firstChild) === field);
  return partOf(found?.lastChild ? textOf(code, found.lastChild) : undefined, rest);
}

/** The name of the innermost named function around a node, as the grader labels local variables. */
function ownerOf(code: string, node: SyntaxNode): string | undefined {
  for (const one of ancestorsOf(node)) {
    if (!functions.test(one.name) && !(one.name === "Property" && one.getChild("ParamList"))) continue;
    const isNamed = (holder: SyntaxNode | null): SyntaxNode | null | undefined =>
      holder?.getChild("PropertyDefinition") ?? holder?.getChild("VariableDefinition");
    const name = isNamed(one) ?? isNamed(one.parent);
    if (name) return textOf(code, name);
  }
  return undefined;
}

const valuesAfter = (lines: readonly string[], start: string): readonly string[] =>
  lines.filter((line) => line.startsWith(start)).map((line) => line.slice(start.length));

export type StepValues = Pick<
  NonNullable<CheckResult["stepped"]>["steps"][number],
  "locals" | "changes" | "state" | "stateNames"
>;

/** A local variable as the step left it, or a field of the node's state with its changes. Empty if neither is known. */
export function valueOf(tree: Tree, code: string, name: SyntaxNode, step: StepValues): readonly string[] {
  const [root, ...fields] = pathOf(code, name) ?? [];
  if (root === undefined) return [];
  const variable = fields.length === 0 ? name : nameAt(tree, name.parent!.from);
  const owner = ownerOf(code, (variable && definitionOf(tree, code, variable)) ?? name);
  const { locals = [], state = [], stateNames = [] } = step;
  if (root !== "this" && !stateNames.includes(`${owner}: ${root}`))
    return valuesAfter(locals, `${owner}: ${root} = `)
      .flatMap((value) => partOf(value, fields) ?? [])
      .map((value) => `${[root, ...fields].join(".")} = ${value}`);
  const [field, ...rest] = fields.slice(root === "this" ? 1 : 0);
  if (field === undefined)
    return root === "this" || state.length === 0 ? [] : ["The state before this step:", ...state];
  const [path, before] = [[field, ...rest].join("."), partOf(valuesAfter(state, `${field} = `)[0], rest)];
  const changes = step.changes.filter((change) => `${change.field.replaceAll("[", ".")}.`.startsWith(`${path}.`));
  return [
    ...(before === undefined ? [] : [`state.${path} = ${before} before this step`]),
    ...changes.map(
      (change) => `state.${change.field} ${change.after === null ? "is removed" : `becomes ${change.after}`}`,
    ),
  ];
}
