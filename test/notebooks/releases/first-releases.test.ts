/** The notebooks of the first two releases run with today's library. */
// @module-tag release
import { testEarlierNotebooks } from "../../formats/programs/test-notebooks";

testEarlierNotebooks((version) => version <= 2);
