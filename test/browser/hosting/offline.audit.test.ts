/** The page's browser tests on a site that was visited once, and then without a connection. */
import { testPageAt } from "../support/page-tests";

testPageAt("offline");
