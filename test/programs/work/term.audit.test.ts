/** Whole terms with real git, in which an update may be stopped at any write. The properties are in term/learner.ts. */
// @vitest-environment-options { "ownProcess": "term" }
import { describeTerms } from "./term/cases";

describeTerms("audit");
