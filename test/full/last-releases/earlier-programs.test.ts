/** The notebooks of the fifth and later releases run with today's library. */
import { testEarlierNotebooks } from "../../formats/programs/test-notebooks";

testEarlierNotebooks((version) => version >= 5);
