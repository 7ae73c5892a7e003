/** Types for node-inspect-extracted, a standalone copy of Node's formatting functions. */
declare module "node-inspect-extracted" {
  export { format, formatWithOptions, inspect, stripVTControlCharacters } from "node:util";
}
