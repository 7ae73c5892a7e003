/** As in Jupyter, with the deeper sections left collapsed: a chapter's main path runs, and shows what is stored. */
import { testMainPath } from "./main-path";

testMainPath("14-raft-election.ipynb");
