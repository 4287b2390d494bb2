export * from "../self-test/self-test.js";
