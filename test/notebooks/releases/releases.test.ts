/** The notebooks of the third and fourth releases run with today's library. */
// @module-tag release
import { testEarlierNotebooks } from "../../formats/programs/test-notebooks";

testEarlierNotebooks((version) => version === 3 || version === 4);
