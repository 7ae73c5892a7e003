/** Every history checker agrees with its definition on more generated histories. `DISTLAB_RUNS=100000` sets how many. */
import { testAgreement } from "./agreement";

testAgreement(300, Number(process.env["DISTLAB_RUNS"] ?? 1700));
