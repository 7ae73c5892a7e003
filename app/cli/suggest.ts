/** "Did you mean …?": the library asks the same of its options. */
export { nearest } from "../../lib/options/nearest";
