/** Every history checker agrees with its definition on a few hundred generated histories. */
import { testAgreement } from "./agreement";

testAgreement(0, 300);
