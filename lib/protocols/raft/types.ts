/** The state of a complete Raft server: the fields of basic Raft (the paper's figure 2), and of each extension. */
import type * as figure2 from "./raft";
import type { MembersState } from "./membership";
import type { ReadState } from "./reads";
import type { Snapshot } from "./snapshots";

/** The election state, with the role that pre-vote adds. */
type Voter = Omit<figure2.ElectionState, "role"> & { role: figure2.ElectionState["role"] | "pre-candidate" };
type Fields = Voter & Omit<figure2.LogState, "snapshot"> & ReadState & { snapshot: Snapshot } & MembersState;
/** A server's state. */
export type RaftState = { [Field in keyof Fields]: Fields[Field] };
