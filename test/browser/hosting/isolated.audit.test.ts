/** The page's browser tests on a site in a sandboxed frame, where a browser keeps nothing. */
import { testPageAt } from "../support/page-tests";

testPageAt("isolated");
