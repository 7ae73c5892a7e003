/** More random designs than in the gate. */
import { testDesigns } from "./random-pictures";

testDesigns(31, 120);
