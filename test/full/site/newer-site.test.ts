/** A newer version of the site is written into the folder of the one that a reader has open. */
import { testNewerSite } from "../../browser/newer-site";

testNewerSite("beside");
