/** The case in which a notebook of an earlier release runs with today's kernel and library. */
import { expect, test } from "vitest";
import { waitForTimersCode } from "../../../app/kernel/client/client";
import { keptPrograms } from "../../formats/programs/read";
import { faultsOf } from "../../formats/programs/run";
import { cacheCells } from "../../support/shared-compiler";

/** The chapter's number chooses the release, so that each chapter runs in the version of another one. */
export function testEarlierNotebook(name: string): void {
  const having = keptPrograms.filter(({ notebooks }) => name in notebooks);
  const { release, notebooks } = having[Number.parseInt(name) % having.length]!;
  test.concurrent(`${name} of ${release} runs`, async () => {
    const cells = notebooks[name]!.map(({ source, tags }) => ({ source, fails: tags.includes("raises-exception") }));
    await cacheCells([...cells, { source: waitForTimersCode }]);
    expect(await faultsOf(name, notebooks[name]!)).toBe("");
  });
}
