import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "two-decisions",
    cell: "that-night",
    replace: [['"next rack"', '"other coast"']],
    shows: /the cut +✓ 0 +44 s +61 ms/,
  },
  { invited: "sooner-said", cell: "sooner", replace: [["slider(2,", "slider(60,"]], shows: /the cut +✓ 0 +43 s/ },
  {
    // The picture follows the design.
    invited: "a-day",
    cell: "that-night",
    replace: [["promoteAfterSeconds: 10", "promoteAfterSeconds: 20"]],
    run: "two-logs",
    shows: /west1 .*23 only here/,
  },
  {
    // The control for the slow writes: a west that is near.
    invited: "a-day-said",
    cell: "sites",
    replace: [["west: 30", "west: 1"]],
    run: "two-logs",
    shows: /and 3 ms afterwards/,
  },
  {
    invited: "both-coasts-said",
    cell: "both-coasts",
    replace: [
      ["theFire", '() => nodesAt(["west"], fourServers).map((node) => crash(node, { atMs: 10_000 }))'],
      ['"the fire"', '"no west"'],
    ],
    shows: /no west +✓ 0 +✗ stays down/,
  },
  {
    // The control: a primary that dies suddenly.
    invited: "gives-up-said",
    cell: "sites",
    replace: [["linkFailsMs + 5000", "linkFailsMs"]],
    run: "gives-up",
    shows: /the fire +✓ 0/,
  },
  {
    invited: "summary-text",
    cell: "three-sites",
    replace: [['"south1"', '"north2"']],
    run: "summary-check",
    shows: /north +✗ stays down/,
  },
  {
    invited: "pre-vote",
    cell: "pre-vote-rule",
    replace: [[" && isUpToDate && missesLeader", ""]],
    shows: /^[1-9]\.\d +\d+ +\d+ +B/m,
  },
  {
    invited: "keep-or-lose",
    cell: "redis-patched",
    replace: [
      ["cutFor(400)", '[partition([["n1", "n2", "old"], ["n3", "n4", "new"], ["n5"]], { atMs: 150, healAtMs: 550 })]'],
    ],
    shows: /consensus +0 +0/,
  },
  {
    invited: "choose-a-promise",
    cell: "promise-figure",
    replace: [['choice("PostgreSQL (default)"', 'choice("Kafka (min.insync.replicas=2)"']],
    shows: /a successor must have the write/,
  },
  {
    // The summary's rules survive one failover after another: each site is cut off in turn.
    invited: "summary-text",
    cell: "summary-check",
    replace: [
      [
        "play(threeZones, destroy([site]))",
        `play(threeZones, (nodes) => [site, "east", "north", "south"].map((cut, turn) =>
          partition([nodesAt([cut], nodes)], { atMs: 10_000 + 30_000 * turn, healAtMs: 35_000 + 30_000 * turn })),
          { untilMs: 160_000 })`,
      ],
      ['"zone destroyed"', '"cut first"'],
    ],
    shows: /cut first[^✗]*east +✓[^✗]*north +✓[^✗]*south +✓/,
  },
  {
    // A leader that sends but cannot hear loses no write, and stops the service.
    invited: "summary-text",
    cell: "summary-check",
    replace: [
      ["destroy([site])", "(nodes) => [cutLinks(nodes, [`${site}1`], { atMs: 10_000 })]"],
      ["show(table(", 'import { cutLinks } from "distlab";\nshow(table('],
    ],
    shows: /east +✗ stays down\s+north +✓/,
  },
];
