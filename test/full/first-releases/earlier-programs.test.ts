/** The notebooks of the first two releases run with today's library. */
import { testEarlierNotebooks } from "../../formats/programs/test-notebooks";

testEarlierNotebooks((version) => version <= 2);
