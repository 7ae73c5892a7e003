/** `problems`: generated problems for programs, such as the one that prints sheets. A notebook calls `practise`. */
export { kinds } from "./kinds";
export { fragmentOf } from "./link";
export { kindOf, mark, problemAfter, roundLengthOf, roundOf } from "./problem";
export type { Problem } from "./problem";
