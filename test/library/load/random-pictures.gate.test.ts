/** More random designs than in the quick tests. */
import { testDesigns } from "./random-pictures";

testDesigns(4, 30);
