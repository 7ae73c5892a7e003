/**
 * What tslab's fork of TypeScript adds, supplied for the stock compiler, so that tslab's converter runs on it unchanged.
 * The members of `Internals` are exported by TypeScript, but are not in its declarations.
 */
import type ts from "typescript";

type TypeScript = typeof ts;
type SymbolDisplay = Pick<ts.QuickInfo, "displayParts" | "documentation" | "tags">;

interface Internals {
  readonly nullTransformationContext: ts.TransformationContext;
  readonly Completions: { getCompletionsAtPosition(...args: unknown[]): unknown };
  readonly SymbolDisplay: { getSymbolDisplayPartsDocumentationAndSymbolKind(...args: unknown[]): SymbolDisplay };
  getTouchingPropertyName(file: ts.SourceFile, position: number): ts.Node;
  getContainerNode(node: ts.Node): ts.Node | undefined;
}

/** The token at a position. */
export const nodeAt = (typescript: TypeScript, file: ts.SourceFile, position: number): ts.Node =>
  (typescript as unknown as Internals).getTouchingPropertyName(file, position);

export function forkAdditions(typescript: TypeScript): object {
  const internals = typescript as unknown as Internals;
  return {
    Completions: {
      // tslab passes an empty host, from which the completion of an import's names reads the compiler's options.
      getCompletionsAtPositionForTslab(_host: object, program: ts.Program, ...rest: unknown[]) {
        const host = { getCompilationSettings: () => program.getCompilerOptions() };
        return internals.Completions.getCompletionsAtPosition(host, program, ...rest);
      },
    },
    getNullTransformationContext: () => internals.nullTransformationContext,
    // The overrides replace `typeRoots` anyway.
    getDefaultTypeRoots: () => [],
    getQuickInfoAtPosition(file: ts.SourceFile, checker: ts.TypeChecker, _token: unknown, position: number) {
      const touched = nodeAt(typescript, file, position);
      if (touched === file) return undefined;
      const { parent } = touched;
      const node = typescript.isNewExpression(parent) && parent.pos === touched.pos ? parent.expression : touched;
      const symbol = contextualProperty(typescript, checker, node) ?? checker.getSymbolAtLocation(node);
      if (symbol === undefined || checker.isUnknownSymbol(symbol)) return undefined;
      const describe = internals.SymbolDisplay.getSymbolDisplayPartsDocumentationAndSymbolKind;
      return describe(checker, symbol, file, internals.getContainerNode(node), node);
    },
  };
}

/** For `seed` in `simulate({ seed: 1 })`, the option's own declaration, which has the documentation. */
function contextualProperty(typescript: TypeScript, checker: ts.TypeChecker, node: ts.Node): ts.Symbol | undefined {
  const { parent } = node;
  if (!typescript.isObjectLiteralElement(parent) || parent.name !== node) return undefined;
  if (!typescript.isObjectLiteralExpression(parent.parent)) return undefined;
  return checker.getContextualType(parent.parent)?.getNonNullableType().getProperty(node.getText());
}

/** Whether a cell awaits outside its functions. tslab learns that from an error, which only its fork reports. */
export function awaitsAtTopLevel(typescript: TypeScript, file: ts.SourceFile): boolean {
  // The traversal is iterative, because a deeply nested expression would overflow the stack.
  const nodes: ts.Node[] = [file];
  for (const node of nodes) {
    if (typescript.isAwaitExpression(node) || node.kind === typescript.SyntaxKind.AwaitKeyword) return true;
    const { AwaitUsing } = typescript.NodeFlags;
    if (typescript.isVariableDeclarationList(node) && (node.flags & AwaitUsing) === AwaitUsing) return true;
    if (!typescript.isFunctionLike(node)) typescript.forEachChild(node, (child) => void nodes.push(child));
  }
  return false;
}
