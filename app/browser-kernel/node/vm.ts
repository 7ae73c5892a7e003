/** `node:vm` in a tab: only `runInThisContext`, since there is one realm. */
import { evaluate } from "../evaluate";

export const runInThisContext = (code: string, { filename = "script" }: { readonly filename?: string } = {}): unknown =>
  evaluate(code, filename);
