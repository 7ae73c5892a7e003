/** Two more notebooks of earlier releases run with today's kernel and library. */
import { testEarlierNotebook } from "./earlier-notebooks";

testEarlierNotebook("05-two-generals", "2026-12-30-format-6");
testEarlierNotebook("18-sagas", "2026-11-21");
