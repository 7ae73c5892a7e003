/** Which stages of the labs are offered at the end of which chapter: the first after which a reader can do them. */

export interface LabOffer {
  /** The id of the chapter that makes the offer. */
  readonly after: string;
  /** The id of the lab's chapter, and the name of its exercise. */
  readonly lab: string;
  readonly name: string;
  readonly title: string;
  /** The cell at which to begin reading. Default: the lab's beginning. */
  readonly cell?: string;
  /** Default: the exercise's last stage. */
  readonly lastStage?: number;
}

const store = { lab: "24-build-a-store", name: "store" };
const lab = "25-four-challenges";

export const labOffers: readonly LabOffer[] = [
  { after: "05-two-generals", lab, name: "unique-ids", title: "Unique ids" },
  { after: "05-two-generals", ...store, title: "A store, stage 1: one server", lastStage: 1 },
  { after: "08-replication", lab, name: "broadcast", title: "Broadcast", cell: "broadcast" },
  { after: "08-replication", lab, name: "counter", title: "A counter", cell: "counter" },
  { after: "10-cap", lab: "27-shards-that-move", name: "shards", title: "Shards that move" },
  { after: "14-raft-election", ...store, title: "A store, up to stage 2: electing a leader", lastStage: 2 },
  { after: "15-raft-log", ...store, title: "A store, stages 3 to 6: a replicated log", cell: "stage-3" },
  { after: "18-sagas", lab: "26-a-checkout", name: "checkout", title: "A checkout that never charges twice" },
  { after: "22-logs-and-streams", lab, name: "log", title: "A partitioned log", cell: "log" },
];

export const offeredExercise = (offer: LabOffer): string => `${offer.lab}/${offer.name}`;

/** @param chapters the course's chapters: a customised course may lack a lab */
export const labOffersAfter = (chapter: string, chapters: readonly { readonly id: string }[]): readonly LabOffer[] =>
  labOffers.filter((offer) => offer.after === chapter && chapters.some(({ id }) => id === offer.lab));
