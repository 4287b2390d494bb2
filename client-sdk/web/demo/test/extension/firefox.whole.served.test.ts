import { useAcme } from "./acme.js";
import { testBreakIn } from "./break-in.js";
import { testDailyUse } from "./daily-use.js";

const acme = useAcme();

testBreakIn(acme, "firefox");
testDailyUse(acme, "firefox");
