import { madeFor, rootInFile } from "@custodian/client/new-key";
import { keyFileName } from "../../bridge/file-names.js";
import { ProblemError } from "../../bridge/problem.js";

/** More than any custodian takes. A larger file is not read. */
const LARGEST_KEY = 64 * 1024;

/** Only the keys that a client made are known to be text. The others need an ending too, because the account's name may end in ".com". */
export function fileOf(key: Uint8Array, owner: string, kind = "vault-key"): File {
  return new File([key as Uint8Array<ArrayBuffer>], keyFileName(kind, owner, madeFor(key) ? ".txt" : ".key"));
}

/** A file that the person has chosen, or the key from their recovery sheet. */
export type KeySource = Blob | Uint8Array;

/** The caller zeroes it. */
export async function keyIn(file: KeySource): Promise<Uint8Array> {
  if (file instanceof Uint8Array) {
    return file.slice();
  }
  if (file.size === 0 || file.size > LARGEST_KEY) {
    throw ProblemError.of(file.size === 0 ? "key.empty" : "custody.tooLarge");
  }
  const bytes = new Uint8Array(await file.arrayBuffer());
  const key = rootInFile(bytes);
  bytes.fill(0);
  return key;
}

/** Zeroes the key when the work has ended. */
export async function withKeyIn<T>(file: KeySource, work: (key: Uint8Array) => Promise<T>): Promise<T> {
  const key = await keyIn(file);
  return work(key).finally(() => key.fill(0));
}

export function isSameKey(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}

/** A new key that only the person will have. It is used only after it has come back from its file. */
export class NewKeyFile {
  #root: Uint8Array | undefined;

  /** It keeps the first key that it gets, so that every download works. It zeroes them all. */
  hold(root: Uint8Array): void {
    this.#root ??= root.slice();
    root.fill(0);
  }

  file(owner: string): File {
    if (!this.#root) {
      throw ProblemError.of("cancelled");
    }
    // A move that begins again has another key. The newest name then tells which file counts.
    return fileOf(this.#root, owner, `vault-key-${new Date().toISOString().slice(0, 19).replace(/[T:]/g, "-")}`);
  }

  /** The caller zeroes it. */
  async takeBack(file: Blob): Promise<Uint8Array> {
    const key = await keyIn(file);
    if (!this.#root || !isSameKey(key, this.#root)) {
      key.fill(0);
      throw ProblemError.of("key.notNew");
    }
    return key;
  }

  forget(): void {
    this.#root?.fill(0);
    this.#root = undefined;
  }
}
