/**
 * Works around two bugs in tslab, which rewrites a variable `x` of an earlier cell to `exports.x`. It misses the
 * shorthand property `{ x }` ("x is not defined"), so shorthands are expanded first. It wrongly rewrites the key in
 * `const { x: y } = …` if an earlier cell declares that field, so such keys are quoted.
 */
import type ts from "typescript";
import type { TypeScript } from "./tslab";

/** The file in which tslab declares the variables of earlier cells. */
const declarationsFile = "/__prev__.d.ts";

/** A transformer that turns `{ x }` into `{ x: exports.x }` where `x` is a variable of an earlier cell. */
export function shorthandTransformer(
  typescript: TypeScript,
  checker: ts.TypeChecker,
): ts.TransformerFactory<ts.SourceFile> {
  const { factory } = typescript;
  const isFromEarlierCell = (node: ts.ShorthandPropertyAssignment): boolean =>
    checker
      .getShorthandAssignmentValueSymbol(node)
      ?.declarations?.some((declaration) => declaration.getSourceFile().fileName.endsWith(declarationsFile)) ?? false;
  const expand = (node: ts.ShorthandPropertyAssignment): ts.PropertyAssignment => {
    const { name, objectAssignmentInitializer: defaultValue } = node;
    const exportAccess = factory.createPropertyAccessExpression(factory.createIdentifier("exports"), name.text);
    // `({ x = 1 } = given)` assigns to the earlier variable, with a default.
    const value = defaultValue === undefined ? exportAccess : factory.createAssignment(exportAccess, defaultValue);
    return typescript.setTextRange(factory.createPropertyAssignment(name.text, value), node);
  };
  return (context) => {
    const visit = (node: ts.Node): ts.Node => {
      const visited = typescript.visitEachChild(node, visit, context);
      if (
        typescript.isBindingElement(visited) &&
        visited.propertyName &&
        typescript.isIdentifier(visited.propertyName)
      ) {
        const key = factory.createStringLiteral(visited.propertyName.text);
        return factory.updateBindingElement(visited, visited.dotDotDotToken, key, visited.name, visited.initializer);
      }
      if (!typescript.isShorthandPropertyAssignment(node) || !isFromEarlierCell(node)) return visited;
      return expand(visited as ts.ShorthandPropertyAssignment);
    };
    return (file) => visit(file) as ts.SourceFile;
  };
}
