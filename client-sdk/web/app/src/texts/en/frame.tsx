/** The navigation and the banners around the open vault. */
import type { ReactNode } from "react";

export const frame = {
  places: { things: "My items", shared: "Shared", contacts: "Contacts", activity: "Activity", protection: "Protection" },
  lock: "Lock",
  signOut: "Sign out",
  unfinished: "Something is not finished yet",
  drops: {
    lock: "Wait until it is done. After a lock you cannot see how it ends, and files that are waiting may be dropped.",
    signOut: "Wait until it is done. Signing out interrupts it, and may drop the files that are not stored yet.",
  },
  anyway: { lock: "Lock anyway", signOut: "Sign out anyway" },
};

export const banners = {
  foreign: (count: number) => `Somebody tried ${count === 1 ? "a secret" : `${count} secrets`} without success`,
  foreignAdvice: "If that was not you, change the password of your sign-in. It was on another device, or this browser has forgotten it.",
  seeActivity: "See when",
  itWasMe: "That was me",
  liars: (names: string) => `Wrong answers came from ${names}`,
  liarsAdvice: "Your key came back from the other custodians, and is safe. Please tell support.",
  notStored: (count: number) => `${count === 1 ? "One file" : `${count} files`} may not have been stored`,
  notSaved: "What you were typing was not saved",
  notStoredAdvice:
    "The app was locked, signed out or reloaded first. Add the same files or folder again. Those that are already stored are skipped.",
  understood: "Understood",
  reset: "Somebody has asked to reset your vault",
  resetAdvice: (date: string) =>
    `From ${date}, an empty vault can take its place. If that was not you, also change the password of your sign-in.`,
  cancelReset: "Cancel the reset",
  paused: "Your vault was restored from a backup",
  pausedShares:
    "Check your shares, stop those that you no longer want, and then resume the rest. Until then nobody can read them, because the backup may have shares that you had already stopped.",
  pausedAdvice: "Items that you stored after the backup are missing.",
  checkShares: "Check your shares",
  resumeSharing: "Resume the shares below",
};

export const lostChanges = {
  title: "These are missing from your vault",
  advice: "Add them again if you still have them. This list is gone when the app locks.",
  version: (name: string, version: number) => `${name}, version ${version}`,
  contact: (name: string) => `${name}, a contact`,
  more: (count: number) => `and ${count} more`,
  save: "Download the list",
  file: "missing.txt",
  understood: "Understood",
};

export const secretBanner = {
  due: "Do you still know your secret?",
  dueWhy: "You will need it when your passkey is gone. Type it now and then, so that you remember it.",
  practise: "Type it now",
  later: "Ask me in a week",
  few: "Too few attempts are left to practise",
  fewWhy:
    "Choose a new secret while your vault is open. If you are sure of your secret, lock the vault and unlock with it, which brings all attempts back.",
  lost: "Your secret no longer works",
  lostWhy:
    "Unless you have made a fresh start before, only a passkey, a key file or a recovery sheet gets you in. If you made no wrong attempts, also change the password of your sign-in.",
  choose: "Choose a new secret",
  closedWhy: "Choose a new one before you lock. Custodians have closed, and too few of the others have your key. Your items stay.",
  renew: "Type your secret once",
  renewWhy: "Some of your custodians have changed, or need a fresh part of your key. The app can renew it only with your secret.",
  check: "Type your secret before you lock",
  checkWhy: "The app has renewed your key, but could not check that your custodians give it back.",
};

export const custodianBanners = {
  newcomers: (names: ReactNode) => <>These custodians are new: {names}. If you did not expect them, ask a former custodian first.</>,
  blocked: "Ask a custodian for help",
  blockedWhy: (names: ReactNode) => (
    <>
      Ask {names} to remove a foreign key from your account. Until then, they cannot keep a part of your key. Somebody may have used your
      sign-in, so also change its password.
    </>
  ),
  formerSecret: "Your old secret may still work",
  formerSecretWhy: (names: ReactNode) => <>{names} may still keep a part of your key under your old secret.</>,
  missed: "Not every custodian has your key yet",
  unlockLater: "Unlock with your secret in this browser again on another day.",
  missedWhy: (names: ReactNode, margin: number) => (
    <>
      {names} did not get a part of your key. For now, you can lose {margin > 0 ? `only ${margin}` : "none"} of the other custodians.
    </>
  ),
};

export const passkeyBanners = {
  second: (name: ReactNode) => <>Make {name} work here too</>,
  secondWhy: "Use the passkey once more, in the same way as before.",
  setUp: "Use the passkey",
  no: "No, thanks",
  ready: "Your passkey works here now",
};
