/** The page's browser tests on a site of static files, which is in a folder of its server. */
import { testPageAt } from "../../browser/page-tests";

testPageAt("site");
