/** The operator's `settings.json`. The page reads only what it shows; {@link ./servers.ts} reads the rest, in the worker. */
import { CustodianLogin, FieldError, type TrustOptions } from "@custodian/client/login";
import * as v from "valibot";
import { LEVELS } from "./levels.js";

const File = v.record(v.string(), v.unknown(), "an object");
const whole = (least: number, most: number): v.GenericSchema<number> =>
  v.custom(
    (value) => Number.isInteger(value) && Number(value) >= least && Number(value) <= most,
    `a whole number from ${least} to ${most}`,
  );
const text = (isRight: (text: string) => boolean, expected: string): v.GenericSchema<string> =>
  v.custom((value) => typeof value === "string" && isRight(value), expected);
const isHttps = (address: string): boolean => v.is(v.pipe(v.string(), v.url()), address) && new URL(address).protocol === "https:";
const isContact = (line: string): boolean => line.trim() !== "" && line.length <= 120 && !/\p{Cc}/u.test(line);
/** `Date` reads 30 February as a day in March, so the text must survive a round trip. */
const isDay = (day: string): boolean => /^\d{4}-\d\d-\d\d$/.test(day) && new Date(day).toJSON() === `${day}T00:00:00.000Z`;

const Address = text(isHttps, "an https address");

/** Only the settings inside the extension have this. `custody` writes it. */
const Packaged = v.strictObject({ address: Address, former_addresses: v.array(Address, "a list"), passkey_domain: v.string("a text") });

const Settings = v.strictObject({
  name: text((name) => name.trim() !== "" && name.length <= 40, "a text of 1 to 40 characters"),
  accent: v.optional(
    text((colour) => /^#[0-9a-f]{6}$/i.test(colour), "a colour such as #2f5fd0"),
    "#2f5fd0",
  ),
  contact: v.optional(text(isContact, "one line of 1 to 120 characters")),
  closing_date: v.optional(text(isDay, "a date such as 2040-12-31")),
  help: v.optional(Address),
  setup: v.optional(Address),
  extension: v.optional(v.strictObject({ chromium: v.optional(Address), firefox: v.optional(Address) })),
  packaged: v.optional(Packaged),
  levels: v.optional(
    v.pipe(v.array(v.picklist(LEVELS, '"service", "custodians" or "own"'), "a list"), v.nonEmpty("a list with at least one level")),
    ["custodians"],
  ),
  custodians: v.optional(File),
  service: v.optional(File),
  login: File,
  login_origins: v.optional(v.array(Address, "a list"), []),
  vault: v.optional(File),
  log_keys: v.optional(File),
  stretching: v.optional(v.strictObject({ memory_kib: whole(19456, 1048576), iterations: whole(1, 16), parallelism: whole(1, 16) })),
  timeout_s: v.optional(whole(1, 600), 10),
  trust: v.optional(v.literal("browser", '"browser"')),
  trial: v.optional(v.boolean("true or false"), false),
});

export type Settings = v.InferOutput<typeof Settings>;
export type Packaged = v.InferOutput<typeof Packaged>;

/** @throws {FieldError} It names the first field that is wrong. */
export function parseSettings(json: unknown): Settings {
  const result = v.safeParse(Settings, json, { abortEarly: true });
  if (result.success) {
    return withLevelsChecked(result.output);
  }
  const [issue] = result.issues;
  const ofObject = issue.expected === "never" ? "left out: there is no such setting" : issue.input === undefined ? "there" : "an object";
  throw new FieldError(v.getDotPath(issue) ?? "", issue.type === "strict_object" ? ofObject : issue.message);
}

/** A set may stay in the settings after its level is no longer on offer. Those who have that level keep it. */
function withLevelsChecked(settings: Settings): Settings {
  const lacking = settings.levels.find((level) => level !== "own" && !settings[level]);
  if (lacking) {
    throw new FieldError(lacking, "there");
  }
  if (!settings.vault && (settings.service || settings.levels.some((level) => level !== "custodians"))) {
    throw new FieldError("vault", "there: without it, the app has only custodians");
  }
  return settings;
}

/**
 * The address for `custody setup` and `custody sheet claim --from`. The default is where `custody deployment make` publishes the files.
 * @param app The app's own address.
 */
export function setupAddressOf({ setup }: Settings, app: string): string {
  return new URL(setup ?? "/setup/custodians.json", app).href;
}

/** Where people get the extension: the browsers' usual names, each with an address. */
export function extensionSources({ extension }: Settings): [browsers: string, address: string][] {
  const sources = Object.entries({ "Chrome, Edge": extension?.chromium, Firefox: extension?.firefox });
  return sources.flatMap(([browsers, address]) => (address ? [[browsers, address]] : []));
}

export function trustOf({ trust, trial }: Settings): TrustOptions {
  return { trust, allowPlainLoopback: trial };
}

export function loginOf(settings: Settings): CustodianLogin {
  return within("login", () => CustodianLogin.parse(settings.login, trustOf(settings)));
}

/** Reads one of the files inside the settings. An error names the whole path. */
export function within<T>(setting: keyof Settings, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    throw thrown instanceof FieldError ? new FieldError([setting, thrown.field].filter(Boolean).join("."), thrown.expected) : thrown;
  }
}
