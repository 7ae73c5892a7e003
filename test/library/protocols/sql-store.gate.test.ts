/** The anomalies in SQL, compared with those of the transactional store. */
import { describe, expect, test } from "vitest";
import { anomalies, explore, isolationLevels, transactionalStore } from "distlab";
import { add, book, read, store, write } from "./sql-store-setup";

const leave = (who: number) =>
  `select count(*) into v from duty; if v > 1 then delete from duty where who = ${who}; end if;`;

describe("the anomalies in SQL occur at the same levels as those of the library", () => {
  const inSql = [
    [write("x", 1) + write("xy", 1), write("x", 2) + write("xy", 2)],
    [`${write("x", 1)} if 1 = 1 then rollback; end if;`, read("x")],
    [add, add],
    [read("x") + read("x"), write("x", 1)],
    ["select count(*) from duty; select count(*) from duty;", "insert into duty values (2);"],
    [book(1), book(2)],
    [read("x") + read("xy"), write("x", -40) + write("xy", 40)],
    [leave(1), leave(10)],
  ];
  test.each(anomalies.map((anomaly, at) => ({ ...anomaly, bodies: inSql[at]! })))("$name", ({ example, bodies }) => {
    expect(isolationLevels.map((level) => explore({ protocol: store(level, bodies) }).holds)).toEqual(
      isolationLevels.map((isolation) => explore({ protocol: transactionalStore({ isolation, ...example }) }).holds),
    );
  });
});
