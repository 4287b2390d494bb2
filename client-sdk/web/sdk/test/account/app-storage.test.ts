import { expect, test } from "vitest";
import { notesIn, vaultStoreIn } from "../../src/account/app-storage.js";

function newStorage() {
  const items = new Map<string, string>();
  return {
    items,
    getItem: async (name: string) => items.get(name) ?? null,
    setItem: async (name: string, text: string) => items.set(name, text),
    removeItem: async (name: string) => items.delete(name),
  };
}

test("AppStorage_ChangedByTwoAccountsAtOnce_LosesNothingAndKeepsUsersApart", async () => {
  const storage = newStorage();
  const [one, other] = [notesIn(storage, "ada"), notesIn(storage, "ada")];

  await Promise.all([one.attempts.add(["1"]), other.note({ restart: 2 }), other.attempts.add(["2"])]);

  expect(await one.read()).toEqual({ restart: 2, attempts: ["1", "2"] });
  expect(await notesIn(storage, "erik").read()).toEqual({});
});

test("AppStorage_WithADamagedItem_NamesItAndCanStillForgetIt", async () => {
  const storage = newStorage();
  const notes = notesIn(storage, "ada");
  await notes.note({ restart: 1 });
  const [name] = storage.items.keys();
  storage.items.set(name!, "{");

  await expect(notes.read()).rejects.toThrow(name);
  await notes.forget();
  expect(await notes.read()).toEqual({});
});

test("AppStorage_GivenAnOlderStateOfTheVault_TakesItOnlyFromAClientThatSawTheNewer", async () => {
  const store = vaultStoreIn(newStorage(), "ada");
  await store.save("newer", { counter: 2, replaces: undefined });

  await store.save("older", { counter: 1, replaces: undefined });
  expect(await store.load()).toBe("newer");
  await store.save("older", { counter: 1, replaces: "newer" });
  expect(await store.load()).toBe("older");
});
