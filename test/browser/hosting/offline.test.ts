/** The page's browser tests on a site that was visited once, and then without a connection. */
// @module-tag release
import { testPageAt } from "../support/page-tests";

testPageAt("offline");
