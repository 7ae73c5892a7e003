/** The chain of programs of every other repair settles its complaints in order. */
import { gate, repairs, testChain } from "./repair-chains";

for (const id of repairs) if (id !== gate) testChain(id);
