/**
 * A private mark on those of the library's protocols whose states and messages the narrators know. It survives replaced
 * rules and `{ ...protocol }`. A reader's own protocol never has it, whatever its name.
 */
export type Family = "paxos" | "raft" | "raft election" | "two-phase commit";

const mark = Symbol("family");

/** The field to spread into a protocol. Undefined removes an inherited mark. */
export const inFamily = (family: Family | undefined): object => ({ [mark]: family });

export const familyOf = (protocol: object | undefined): Family | undefined => Object(protocol)[mark];
