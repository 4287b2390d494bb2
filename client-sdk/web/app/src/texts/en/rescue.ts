/** For a person who cannot get in. */
import type { ProblemKind } from "../../bridge/problem.js";
import { type Pair, typed } from "../shapes.js";

export const cantGetIn = {
  reasons: {
    asked: ["Let's get you in", "Nothing here costs an attempt, and nothing deletes your data."],
    exhausted: [
      "Your secret no longer works",
      "There were too many wrong attempts. If they were not yours, change the password of your sign-in.",
    ],
    remains: [
      "Remains of an earlier key are in the way",
      "They open nothing any more, so keep any key file that you have. You can make a fresh start beside them.",
    ],
    fileLost: ["Let's get you in", "Look for a file whose name begins with “vault-key”. Nothing here deletes your data."],
    lost: [
      "Too many of your custodians have closed",
      "A passkey, a key file or a recovery sheet can still get you in. Your secret cannot bring your key back any more.",
    ],
    maybeLost: [
      "No custodian has your key",
      "A passkey, a key file or a recovery sheet can still get you in. If you had a secret, your custodians may have closed. Then it cannot bring your key back.",
    ],
    keyless: ["The custodians keep no key for your vault", "You have a vault, and nothing in it is lost. But it needs its key."],
  } satisfies Record<string, Pair>,
  ways: {
    forgot: ["I forgot my secret", "See what can still get you in"],
    moving: ["I was moving my key to the custodians", "Open the vault as before, and begin again"],
    passkey: ["I have a passkey", "Unlock with it, and choose a new secret"],
    sheet: ["I have a recovery sheet", "Get in with the code on the printed page"],
    keyFile: ["I have my key as a file", "Get in with it, and keep everything"],
    otherKeys: ["I have made a fresh start before", "Use the key of that fresh start"],
    stolen: ["My device was stolen", "Sign the thief out, also if you cannot get in"],
    lostBoth: ["I have neither secret nor key file", "Begin again, with nothing in it"],
  } satisfies Record<string, Pair>,
  nothing: typed<Pair>(["I have none of these", "Begin again, with nothing in it"]),
  noReset: "Nobody can tell you your secret. With one of these, you choose a new one.",
  look: "Look in your password manager, and for a note. It may be four or five words with spaces between them.",
  type: "Press the eye to see what you type. Capital letters and spaces count.",
  notPassword: "It is not the password with which you sign in. If you have changed your secret, use the newest one.",
  help: "Ask support",
  back: "Back",
};

export const withKeyFile = {
  title: "Use your key file",
  lead: "The file stays on this device.",
  others: "Somebody else's vault?",
  open: "Open it without a new secret",
  secret: "Choose a new secret",
};

export const forgottenSecret = {
  formerEnds: "The former secret stops working.",
  formerStays: "The former secret is not cancelled. If somebody else may know it, use “My device was stolen” afterwards.",
  save: "Save the new secret",
};

export const chooseStart = {
  title: "Have you made a fresh start?",
  lead: "A fresh start gave you a new secret and a number. Pick only the number that you wrote down yourself.",
  none: "I have made none",
  firstKey: "Go on with your first key",
  unknown: "What if one is not mine?",
  risk: "Then do not pick it, and change the password of your sign-in. Somebody may have made it to test a guess of your secret.",
};

export const otherKeys = {
  title: "Which key do you want to use?",
  lead: "Pick only a number that you wrote down yourself. Somebody with your sign-in could have made the others, to test a guess of your secret.",
  none: "The custodians keep no other key for you. Check that you are signed in with the right account.",
  name: (number: number) => (number === 0 ? "Your first key" : `Fresh start ${number}`),
  since: (date: string) => `Stored on ${date}`,
};

export const lostBoth = {
  title: "Begin again",
  lead: "Without your secret or your key file, nobody can open what you stored. Not even we can.",
  afterLoss: "Without a passkey, a key file or a recovery sheet, nobody can open what you stored. Not even we can.",
  why: "You can get a new, empty vault in 30 days. The wait protects you from somebody who has stolen your sign-in.",
  reset: "Ask for a new vault",
  due: (date: string) => `You can begin again on ${date}`,
  until: "Come back here then. If you find a way in meanwhile, unlock, and cancel this.",
  begin: "Begin again",
};

export const freshStart = {
  label: "Number of this fresh start",
  hint: "Write it down with your new secret. The app will ask for it, also on this device.",
  noneFree: "All nine fresh starts are used. Please ask support.",
};

export const lockOut = {
  others: "Sign out my other devices",
  othersWhy: "They must sign in again. Your key stays as it is.",
  first: "First secure your sign-in",
  provider: (host: string) => `At ${host}, change your password and sign out everywhere. Then sign in again here.`,
  signIn: "Sign in again",
  signedIn: "I have just signed in",
  lockedOut: "Your other devices are signed out",
  notLockedOut: "Your other devices may still be signed in",
  ended: "They can no longer open your vault.",
  sharingEnded: "All sharing has ended.",
  sharingGoesOn: "Sharing has not ended yet.",
  failed: (count: number) => (count === 1 ? "One server has not answered." : `${count} servers have not answered.`),
  thenReplace:
    "As soon as you are in your vault, press “My device was stolen” under Protection. That ends all sharing, and replaces your key.",
  done: "Done",
};

export const vaultNotOpen = {
  title: "Your vault does not open",
  lead: "This device has your key, but something is in the way.",
  retry: "Try again",
  reset: "Your vault was reset",
  resetAdvice:
    "Another vault has taken its place. Yours can come back with everything in it; the other one is then set aside, and deleted after a year. If this was not you, change the password of your sign-in.",
  undo: "Bring my vault back",
  download: "Download my key",
  otherWays: "Other ways in",
  lock: "Lock",
  /** For the problems after which the person may choose to believe the vault. */
  questions: typed<Partial<Record<ProblemKind, Record<"button" | "title" | "text", string>>>>({
    "vault.lacksChanges": {
      button: "Accept older data",
      title: "Accept the vault's older data?",
      text: "Do this only if support has told you that a backup was restored. Your latest changes are then gone, and the app lists what is missing.",
    },
    "vault.accountGone": {
      button: "Begin an empty vault",
      title: "Begin an empty vault?",
      text: "Do this only if you deleted your vault yourself. Otherwise ask support first.",
    },
  }),
};

export const noVault = { begin: "Begin an empty vault", help: "Get help", retry: "Look again" };
