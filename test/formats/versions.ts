/** The format versions that have a record, so that the tests open a new release's samples without being told. */
import records from "../../app/course/released-chapters.json";

export const formatsFrom = (first: number): number[] =>
  records.releases.map(({ format }) => format).filter((format) => format >= first);
