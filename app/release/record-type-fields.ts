/** Records the fields of the library's exported types, so that an object which had such a type keeps it. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";

/** For each type, and each object type inside it (`Type.field`): its fields, and whether each is required. */
export type TypeFields = Map<string, Map<string, boolean>>;

const recordPath = "test/formats/type-fields.txt";
const entryPoints = ["index", "core", "protocols/index", "grade/grading"];

/** @param extension `.ts` for the library's source, `.d.ts` for its build */
export function typeFieldsOf(library: string, extension: string): TypeFields {
  const files = entryPoints.map((path) => join(library, path + extension)).filter((path) => existsSync(path));
  const options = { strict: true, types: [], lib: ["lib.es2023.d.ts"], module: ts.ModuleKind.CommonJS };
  const program = ts.createProgram(files, options);
  const checker = program.getTypeChecker();
  const found: TypeFields = new Map();

  /** A union of objects has the fields of all members, and requires those that all of them require. */
  function add(name: string, declared: ts.Type, depth: number): void {
    const type = (declared.isTypeParameter() && declared.getConstraint()) || declared;
    const members = (type.isUnion() ? type.types : [type]).filter(
      (member) => (member.isIntersection() || member.flags & ts.TypeFlags.Object) && !checker.isArrayLikeType(member),
    );
    const fields = members
      .flatMap((member) => member.getProperties())
      .filter((field) => /^[a-z]\w*$/i.test(field.name));
    if (fields.length === 0) return;
    const isRequired = (field: string): boolean =>
      members.every(
        (member) => !((member.getProperty(field)?.flags ?? ts.SymbolFlags.Optional) & ts.SymbolFlags.Optional),
      );
    found.set(name, new Map(fields.map((field) => [field.name, isRequired(field.name)])));
    if (depth === 0 || members.length > 1) return;
    for (const field of fields) add(`${name}.${field.name}`, checker.getTypeOfSymbol(field), depth - 1);
  }

  for (const file of files)
    for (const exported of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!)) {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const isType = symbol.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias);
      if (isType)
        add(exported.name, checker.getDeclaredTypeOfSymbol(symbol), exported.name.endsWith("Options") ? 1 : 0);
    }
  return found;
}

/** Reads lines such as `Type: required optional?`. */
export function readTypeFields(root: string): TypeFields {
  const path = join(root, recordPath);
  const lines = existsSync(path) ? [...readFileSync(path, "utf8").matchAll(/^([\w.]+): (.*)/gm)] : [];
  const fieldOf = (word: string): [string, boolean] => [word.replace("?", ""), !word.endsWith("?")];
  return new Map(lines.map(([, name, words]) => [name!, new Map(words!.split(" ").map(fieldOf))]));
}

/** Adds a release's types to the record. A field stays required only if every release with that type required it. */
export function recordTypeFields(root: string, tree: string): void {
  const record = readTypeFields(root);
  for (const [name, fields] of typeFieldsOf(join(tree, "lib"), ".ts")) {
    const earlier = record.get(name) ?? fields;
    const names = [...new Set([...earlier.keys(), ...fields.keys()])];
    record.set(name, new Map(names.map((field) => [field, earlier.get(field) === true && fields.get(field) === true])));
  }
  const lines = [...record].map(([name, fields]) => {
    return `${name}: ${[...fields].map(([field, isRequired]) => (isRequired ? field : `${field}?`)).join(" ")}\n`;
  });
  const heading = "# The fields of all releases' exported types. With ?, a release let an object do without it.\n";
  writeFileSync(join(root, recordPath), heading + lines.toSorted().join(""));
}

/** The differences that make an object literal of a recorded type an error with today's types. */
export function brokenTypes(record: TypeFields, today: TypeFields): string[] {
  return [...record].flatMap(([name, recorded]) => {
    const fields = today.get(name) ?? new Map<string, boolean>();
    const gone = [...recorded.keys()].filter((field) => !fields.has(field));
    const required = [...fields].filter(([field, isRequired]) => isRequired && recorded.get(field) !== true);
    return [
      ...gone.map((field) => `${name} has lost ${field}`),
      ...required.map(([field]) => `${name} now requires ${field}`),
    ];
  });
}
