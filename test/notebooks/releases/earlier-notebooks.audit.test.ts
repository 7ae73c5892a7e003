/** Two more notebooks of earlier releases run with today's kernel and library. */
import { testEarlierNotebook } from "./earlier-notebooks";

testEarlierNotebook("05-two-generals.ipynb");
testEarlierNotebook("18-sagas.ipynb");
