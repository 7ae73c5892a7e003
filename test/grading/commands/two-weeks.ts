/** A term of two weeks, in which a scripted judge grades. */
import { earning, teacherWith } from "./scripted-class";
import type { Files } from "../class/submissions/class";

export const weeks = [
  { title: "A", handIn: ["one"], due: "2027-03-05T18:00" },
  { title: "B", handIn: ["two"], due: "2027-03-12T18:00" },
];
export const planOf = (rest: object = {}): string =>
  JSON.stringify({ version: 2, title: "Ours", timeZone: "Europe/Berlin", roster: "term.csv", weeks, ...rest });

/** Ada and Ben have answered week 1, and Finn is Ben's partner. */
export function termWith(files: Files = {}) {
  const teacher = teacherWith({
    "course.json": planOf(),
    "term.csv": "name;id;Studiengang\nAda Adler;501;Physik\nBen Brandt;502;\nFinn Schulze;503;\n",
    "groups.csv": "name,group\nBen Brandt,Red\nFinn Schulze,Red\n",
    "times.csv": "name;submitted at\nAda Adler;06.03.2027 18:00\nBen Brandt;07.03.2027 18:00\n",
    "in/Ada Adler/one.ts": earning(10),
    "in/Ben Brandt/one.ts": earning(4),
    ...files,
  });
  /** A column of scores.csv, for Ada, Ben and Finn. */
  const cells = (heading: string, out = "reports/week-1"): unknown[] => {
    const ids = teacher.column(`${out}/scores.csv`, "id");
    return ["501", "502", "503"].map((id) => teacher.column(`${out}/scores.csv`, heading)[ids.indexOf(id)]);
  };
  return { ...teacher, cells, grade: (flags: string) => teacher.type("grade", "in", ...flags.split(" ")) };
}
