/** A newer version of the site replaces the one that a reader has open. */
import { testNewerSite } from "../../browser/newer-site";

testNewerSite("instead");
