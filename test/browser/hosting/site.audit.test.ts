/** The page's browser tests on a site of static files, which is in a folder of its server. */
import { testPageAt } from "../support/page-tests";

testPageAt("site");
