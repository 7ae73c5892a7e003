/** The type of TypeScript's compiler, which is handed in: Node and a browser's tab each load their own. */
import type ts from "@tslab/typescript-for-tslab";

/** TypeScript's own module: the one inside tslab, which is the only one available on every host. */
export type Compiler = typeof ts;
