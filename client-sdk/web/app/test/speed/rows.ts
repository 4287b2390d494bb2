/** Hands measurements to tests/tools/Custodian.Benchmarks, which makes the table and bench.json. A row is a line in the file BENCH_ROWS. */
import { appendFileSync } from "node:fs";

interface Row {
  /** The name in the table and in bench.json. */
  name: string;
  unit: string;
  /** What was measured. */
  ours: string;
}

function write(row: object): void {
  appendFileSync(process.env.BENCH_ROWS!, `${JSON.stringify(row)}\n`);
}

/** A value of its own, measured once or in several rounds. `atMost` is its goal. */
export function state(row: Row & { atMost?: number }, ...values: number[]): void {
  write({ ...row, rounds: values.map((value) => [value]) });
}

/** Ours and the other value, for each round. `reach` is the goal for their ratio. */
export function compare(row: Row & { against: string; reach?: number }, ...rounds: [number, number][]): void {
  write({ ...row, rounds });
}
