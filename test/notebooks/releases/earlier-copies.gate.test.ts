/** A reader's edited copy of a released chapter is updated to the live one: nothing is lost, and it runs. */
import { copyInGate, testEarlierCopies } from "./earlier-copies";

testEarlierCopies((copy) => copy === copyInGate);
