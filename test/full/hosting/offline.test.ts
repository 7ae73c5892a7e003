/** The page's browser tests on a site that was visited once, and then without a connection. */
import { testPageAt } from "../../browser/page-tests";

testPageAt("offline");
