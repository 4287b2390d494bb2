/** Two devices make random edits through the engine, each from an old list. A third client says what the vault has before and after. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type FiledItem, VaultFolders } from "../../sdk/src/entries/folders.js";
import type { VaultClient } from "../../sdk/src/entries/vault.js";
import { Draws } from "../../sdk/test/harness/draws.js";
import { IS_LONG } from "../../sdk/test/harness/effort.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { problemOf } from "../src/bridge/problem.js";
import type { TransferList } from "../src/bridge/topics.js";
import { filingOf, type Listing } from "../src/engine/items/filing.js";
import { FACT, Items } from "../src/engine/items/items.js";
import { Transfers } from "../src/engine/items/transfers.js";
import { type Entry, folderEntries, isFolder, isWithin, join } from "../src/screens/items/entries.js";
import { isTakenIn, toMakeFolder, toMove, toRenameFolder, toRestore, toTrash } from "../src/screens/items/wishes.js";

const NAMES = ["a", "b", "c"];

beforeEach(() => void vi.stubGlobal("navigator", { onLine: true }));
afterEach(() => void vi.unstubAllGlobals());

type Place = { name: string; folder: string; version: number; isTrashed: boolean };
type World = { folders: Set<string>; items: Map<string, Place> };

/** What a step has confirmed, as a change of the true state. It returns the names that it has said got a number. */
type Step = { name: string; run: (world: World) => Promise<readonly string[]> };

class Device {
  readonly items: Items;
  readonly #transfers: Transfers;
  readonly #session: never;
  #onList: (list: TransferList) => void = () => {};
  /** What its screen shows. */
  listing!: Listing;

  constructor(readonly vault: VaultClient) {
    const run = (work: (vault: VaultClient) => unknown) => work(vault);
    this.#session = { vault, change: run, account: { busy: run, publish: (_: string, list: TransferList) => this.#onList(list) } } as never;
    this.#transfers = new Transfers(this.#session);
    this.items = new Items(this.#session, this.#transfers);
  }

  async refresh(): Promise<void> {
    await this.vault.refresh();
    await (await filingOf(this.#session).folders()).refresh();
    this.listing = await this.items.list();
  }

  /** It keeps both files if the name is taken, and gives up at any other question. */
  async upload(start: (transfers: Transfers) => unknown): Promise<readonly string[]> {
    const transfers = this.#transfers;
    return new Promise<readonly string[]>((resolve, reject) => {
      this.#onList = ({ open: [job], numbered }) => {
        if (!job) {
          resolve(numbered);
        } else if (job.state === "changed") {
          void transfers.storeChanged([job.id], "copy");
        } else if (["failed", "superseded", "removed"].includes(job.state)) {
          reject(new Refusal(job.problem?.kind ?? job.state));
          void transfers.cancelAll();
        }
      };
      void start(transfers);
    });
  }
}

class Refusal extends Error {}

function makeFolder({ folders }: World, path: string): void {
  path.split("/").forEach((_, at, names) => path && folders.add(names.slice(0, at + 1).join("/")));
}

function moveFolder(world: World, path: string, to: string): void {
  expect(world.folders, "the folder that was moved").toContain(path);
  const below = [...world.folders].filter((other) => isWithin(other, path));
  below.forEach((other) => world.folders.delete(other));
  below.forEach((other) => makeFolder(world, to + other.slice(path.length)));
  world.items.forEach((item) => isWithin(item.folder, path) && (item.folder = to + item.folder.slice(path.length)));
}

function liveItem(world: World, { id }: FiledItem): Place {
  expect(world.items.get(id), "the item that was changed").toMatchObject({ isTrashed: false });
  return world.items.get(id)!;
}

function requireFolder(world: World, path: string): void {
  expect([...world.folders, ""], "the folder that something went into").toContain(path);
}

function stepsOf(device: Device, draws: Draws, text: string): Step[] {
  const { listing, items } = device;
  const folders = folderEntries(listing.folders, listing.items);
  const [name, into] = [draws.pick(NAMES), draws.pick(["", ...folders.map(({ path }) => path)])];
  const [item, folder, thrown] = [listing.items, folders, listing.trash].map((all) => all.length > 0 && draws.pick<unknown>(all)) as [
    FiledItem,
    (typeof folders)[0],
    FiledItem,
  ];
  const isShallow = into.split("/").length < 3;

  async function add(world: World, store: () => Promise<readonly string[]>): Promise<readonly string[]> {
    const numbered = await store();
    requireFolder(world, into);
    const { id } = device.vault.list().find(({ id }) => !world.items.has(id))!;
    world.items.set(id, { name, folder: into, version: 1, isTrashed: false });
    return numbered;
  }

  function addVersion(world: World): Place {
    expect(liveItem(world, item).version++, "the version that was replaced").toBe(item.version);
    return liveItem(world, item);
  }

  async function trash(world: World, chosen: Entry): Promise<readonly string[]> {
    const { changes, removedFolders } = await items.edit(toTrash(listing, [chosen]));
    const isGoing = (path: string) => isFolder(chosen) && isWithin(path, chosen.path);
    const going = [...world.items].filter(([id, place]) => !place.isTrashed && (id === chosen.id || isGoing(place.folder)));
    for (const [id, { name, folder, version }] of going) {
      expect(listing.items, "the items that the person saw").toContainEqual(expect.objectContaining({ id, name, folder, version }));
    }
    expect(changes.map(({ id }) => id).sort()).toEqual(going.map(([id]) => id).sort());
    void (isFolder(chosen) ? requireFolder(world, chosen.path) : liveItem(world, chosen));
    if (draws.below(3) === 0) {
      // Undo. It leaves the world as it was.
      const ids = changes.map(({ id }) => id);
      return (await items.edit(toRestore(ids, removedFolders))).numbered;
    }
    going.forEach(([, place]) => (place.isTrashed = true));
    world.folders.forEach((path) => isGoing(path) && world.folders.delete(path));
    return [];
  }

  const steps: Record<string, Step["run"] | false> = {
    addFact: (world) => add(world, () => items.addFact(name, text, into, text)),
    upload: (world) => add(world, () => device.upload((transfers) => transfers.add([{ file: new File([text], name), folders: [] }], into))),
    makeFolder:
      isShallow &&
      (async (world) => {
        await items.edit(toMakeFolder(into, name));
        requireFolder(world, into);
        makeFolder(world, join(into, name));
        return [];
      }),
    editText:
      item &&
      (async (world) => {
        const numbered = await items.editFact(item, item.name, text);
        addVersion(world);
        return numbered;
      }),
    editName:
      item &&
      name !== item.name &&
      (async (world) => {
        const numbered = await items.editFact(item, name, text);
        expect(liveItem(world, item).name, "the name that was replaced").toBe(item.name);
        addVersion(world).name = name;
        return numbered;
      }),
    newVersion:
      item &&
      (async (world) => {
        const numbered = await device.upload((transfers) => transfers.addVersion(item, new File([text], "new", { type: FACT })));
        addVersion(world);
        return numbered;
      }),
    rename:
      item &&
      (async (world) => {
        const numbered = await items.rename(item, name);
        if (world.items.get(item.id)?.name === name) {
          // The item has this name already, so nothing changes, even if another device has put it into the trash.
          return numbered;
        }
        expect([item.name, numbered[0] ?? name], "the name that was replaced").toContain(liveItem(world, item).name);
        liveItem(world, item).name = name;
        return numbered;
      }),
    move:
      item &&
      (async (world) => {
        const { numbered } = await items.edit(toMove(listing, [item], into));
        requireFolder(world, into);
        expect([item.folder, into], "the folder that it left").toContain(liveItem(world, item).folder);
        liveItem(world, item).folder = into;
        return numbered;
      }),
    renameFolder:
      folder &&
      (async (world) => {
        const [{ numbered }, to] = [await items.edit(toRenameFolder(listing, folder, name)), join(folder.folder, name)];
        expect(!world.folders.has(to) || isTakenIn(listing, to), "a merge was announced").toBe(true);
        moveFolder(world, folder.path, to);
        return numbered;
      }),
    moveFolder:
      folder &&
      isShallow &&
      !isWithin(into, folder.path) &&
      (async (world) => {
        const [{ numbered }, to] = [await items.edit(toMove(listing, [folder], into)), join(into, folder.name)];
        requireFolder(world, into);
        expect(!world.folders.has(to) || isTakenIn(listing, to), "a merge was announced").toBe(true);
        moveFolder(world, folder.path, to);
        return numbered;
      }),
    trashItem: item && ((world) => trash(world, item)),
    trashFolder: folder && ((world) => trash(world, folder)),
    restore:
      thrown &&
      (async (world) => {
        const { numbered } = await items.edit(toRestore([thrown.id]));
        const place = world.items.get(thrown.id)!;
        expect(place, "the item that was restored").toMatchObject({ isTrashed: true });
        place.isTrashed = false;
        makeFolder(world, place.folder);
        return numbered;
      }),
    emptyTrash:
      thrown &&
      (async (world) => {
        const staying = await items.emptyTrash(listing.trash);
        const isMeant = ({ id, version }: FiledItem) => world.items.get(id)?.isTrashed && world.items.get(id)?.version === version;
        listing.trash.filter(isMeant).forEach(({ id }) => world.items.delete(id));
        expect(staying).toBe(listing.trash.filter(({ id }) => world.items.has(id)).length);
        return [];
      }),
  };
  return Object.entries(steps).flatMap(([name, run]) => (run ? { name, run } : []));
}

async function worldOf(vault: VaultClient): Promise<World> {
  await vault.refresh();
  const folders = await VaultFolders.open(vault);
  const items = [...folders.list(), ...folders.listTrash()].map(
    (item) => [item.id, { name: item.name, folder: item.folder, version: item.version, isTrashed: "trashed" in item }] as const,
  );
  return { folders: new Set(folders.listFolders()), items: new Map(items) };
}

/** An item may have a number behind the name that the model expects, if the person was told of that name. */
function giveNumbers(model: World, real: World, told: readonly string[]): void {
  for (const [id, place] of model.items) {
    const name = real.items.get(id)?.name ?? "";
    place.name = told.includes(name) && name.startsWith(`${place.name} (`) ? name : place.name;
  }
}

/** Each story has a vault of its own, so that the few names and folders keep meeting. */
test.each(Array.from({ length: IS_LONG ? 25 : 3 }, (_, story) => story))(
  "Edits_OfTwoDevicesWithOldLists_HappenAsConfirmedOrNotAtAll: %i",
  async (story) => {
    const draws = new Draws(`two devices ${story}`);
    const { vault: referee, otherDevice } = await opened();
    const devices = [new Device(await otherDevice()), new Device(await otherDevice())];
    await Promise.all(devices.map((device) => device.refresh()));
    const log: string[] = [];
    let world = await worldOf(referee);

    for (let round = 0; round < 50; round++) {
      const device = draws.pick(devices);
      const isFresh = draws.below(4) === 0;
      await (isFresh ? device.refresh() : undefined);
      const step = draws.pick(stepsOf(device, draws, `text ${round}`));
      const model = structuredClone(world);
      log.push(`${devices.indexOf(device)} ${step.name}`);

      const told = await step.run(model).catch((thrown: unknown) => {
        const isRefusal = thrown instanceof Refusal || ["vault.outdated", "folderGone"].includes(problemOf(thrown).kind);
        if (isFresh || !isRefusal) {
          throw new Error(`after ${log.join(", ")}`, { cause: thrown });
        }
        return undefined;
      });

      const real = await worldOf(referee);
      giveNumbers(model, real, told ?? []);
      expect(real, log.join(", ")).toEqual(told ? model : world);
      const paths = [...real.items.values()].flatMap(({ folder, name, isTrashed }) => (isTrashed ? [] : join(folder, name)));
      expect(paths, log.join(", ")).toEqual([...new Set(paths)]);
      world = real;
      // A dialog that was open meanwhile still has the old list.
      device.listing = draws.below(3) === 0 ? device.listing : await device.items.list();
    }
  },
);
