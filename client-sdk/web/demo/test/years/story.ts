/** Lives through the days of a plan. The servers stop each night, and start with the next day's date. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFailed, onTestFinished } from "vitest";
import { Clock } from "./clock.js";
import { type Counts, type Departure, Deployment } from "./deployment.js";
import { closeTheService } from "./ending.js";
import { Absentee, AppUser, Deceased, LaptopOwner, MailReader, PasskeyUser, YearlyVisitor } from "./people.js";
import type { Person } from "./person.js";
import { type Day, planOf, type Size, summaryOf, THRESHOLD, without } from "./plan.js";

export async function liveThrough(size: Size): Promise<void> {
  const [days, clock] = [planOf(size), new Clock()];
  const deployment = new Deployment(await mkdtemp(join(tmpdir(), "custodian-years-")), clock);
  const diary: string[] = [];
  onTestFinished(() => deployment.dispose().then(() => rm(deployment.folder, { recursive: true })));
  onTestFailed(() => console.error([`seed ${process.env.TESTS_SEED ?? 1}`, ...diary, ...deployment.complaints].join("\n")));

  await deployment.install();
  const world = { clock, deployment };
  const people = [
    new YearlyVisitor(world, "browser"),
    new YearlyVisitor(world, "dotnet"),
    ...[PasskeyUser, AppUser, MailReader, LaptopOwner, Deceased, Absentee].map((Kind) => new Kind(world)),
  ];

  for (const day of days) {
    diary.push(summaryOf(day));
    await deployment.begin(day);
    await forEach(people, (person) => person.live(day));
    if (day.countAt) {
      const counted = await deployment.departuresAt(day.countAt);
      expect(byNode(counted)).toMatchObject(byNode(departuresOf(day, people)));
    }
    if (day === days.at(-1)) {
      for (const person of people) {
        await forEach([person], () => person.end(day));
      }
    }
    await deployment.end(day);
    expect(deployment.complaints.filter((line) => isUnexpected(line, day))).toEqual([]);
  }
  await deployment.verify();
  await closeTheService(world, days.at(-1)!, "browser");
}

/** The people act at the same time. A failure names its person, and comes when all have ended. */
async function forEach(people: readonly Person[], act: (person: Person) => Promise<void>): Promise<void> {
  const results = await Promise.allSettled(people.map(act));
  const failures = results.flatMap((result, at) => {
    return result.status === "rejected" ? [Object.assign(result.reason, { message: `${people[at]!.name}: ${result.reason.message}` })] : [];
  });
  if (failures.length > 0) {
    throw new AggregateError(failures);
  }
}

/** Servers warn of witnesses that are down. Only a node without its HSM has a reason for an error. */
function isUnexpected(complaint: string, { events }: Day): boolean {
  const hasReason = events.some(({ kind, node }) => kind === "loseHsm" && complaint.startsWith(`${node}:`));
  return !hasReason && !complaint.includes('"LogLevel":"Warning"');
}

/** What `custodian status` must count. It has the people who stay away, and nobody who has renewed. */
function departuresOf({ retired, gone, countAt }: Day, people: readonly Person[]): Departure[] {
  function count(node: string, held: readonly (readonly string[])[]): Counts {
    const left = held.filter((nodes) => nodes.includes(node) && nodes.includes(countAt!)).map((nodes) => without(nodes, gone).length);
    return {
      naming: left.length,
      at_threshold: left.filter((nodes) => nodes === THRESHOLD).length,
      below_threshold: left.filter((nodes) => nodes < THRESHOLD).length,
    };
  }
  const [records, sheets] = [people.map(({ record }) => record), people.map(({ sheet }) => sheet?.nodes ?? [])];
  return [...retired, ...gone].map((node) => {
    return { node, state: gone.includes(node) ? "gone" : "retired", records: count(node, records), sheets: count(node, sheets) };
  });
}

const byNode = (departures: readonly Departure[]) => Object.fromEntries(departures.map((departure) => [departure.node, departure]));
