/** What requests.test.ts and requests.gate.test.ts both use. */
import { player } from "../../../../lib/draw/player";
import { playerMimeType } from "../../../../lib/draw/player/model";
import type { PlayerModel } from "../../../../lib/draw/player/model";
import { withClients } from "../../../../lib/protocols";
import { raft } from "../../../../lib/protocols/raft/complete";
import { partition, simulate } from "../../../../lib/sim";
import type { Run } from "../../../../lib/sim";
import { answerRequest } from "../../../../lib/explain/what-if";
import type { WhatIfRequest } from "../../../../lib/explain/what-if";

/** Shows a run as a cell does, and returns what a page has of it. */
export function shown(run: Run): { readonly name: string; readonly model: PlayerModel } {
  const bundle = player(run).toMimeBundle();
  const name = /data-distlab-player="(\w+)"/.exec(bundle["text/html"] as string)![1]!;
  return { name, model: bundle[playerMimeType] as PlayerModel };
}

/** The request and its answer cross to a page as JSON. */
export const ask = (request: WhatIfRequest) => JSON.parse(JSON.stringify(answerRequest(request))) as unknown;

export const eventAt = (run: Run, ms: number) => run.trace.events.findLastIndex(({ at }) => at <= ms);

const book = (name: string) => ({ kind: "put", key: "seat", value: name }) as const;

export const train = simulate({
  protocol: withClients(raft({ members: 5, firstLeader: "A" }), {
    Sam: {
      operations: [book("Sam"), { kind: "get", key: "seat" }],
      pauseMs: [120, 120],
      timeoutMs: 500,
      attempts: 1,
    },
    Ben: { operations: [book("Ben")], pauseMs: [480, 480], servers: ["C", "D", "E"] },
  }),
  faults: [
    partition(
      [
        ["A", "B", "Sam"],
        ["C", "D", "E", "Ben"],
      ],
      { atMs: 100, healAtMs: 700 },
    ),
  ],
  network: { latencyMs: 5 },
  seed: 3,
  untilMs: 1100,
});
