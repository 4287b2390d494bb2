/** Passkeys, and the practice of the secret. */
import type { ReactNode } from "react";

export const passkeys = {
  title: "Passkeys",
  enough: {
    custodians: "Whoever has a passkey and your sign-in opens your vault. They need no custodians and no secret.",
    own: "Whoever has a passkey and your sign-in opens your vault. They need no key file.",
  },
  add: "Add a passkey",
  addWhy: "Unlock with one touch, your face, or the PIN of your device.",
  cannotAdd: "This browser has no passkeys.",
  forgot: "I forgot my secret",
  forgotWhy: "Choose a new one with a passkey or your spare key.",
  lostFile: "I lost my key file",
  lostFileWhy: "Get a new key with your passkey.",
  added: (date: string) => `Added on ${date}`,
  renameOne: (name: string) => `Rename ${name}`,
  renameTitle: "Rename the passkey",
  rename: "Rename",
  removeOne: (name: string) => `Remove ${name}`,
  removeTitle: (name: ReactNode) => <>Remove {name}?</>,
  removeEffect: "The app no longer unlocks with this passkey. Also delete it on the device that has it.",
  noRevoking: "If somebody has used it, they may have a copy of your key. Only “My device was stolen” makes such a copy useless.",
  remove: "Remove",
  cancel: "Cancel",
  removed: "The passkey is removed",
};

export const addPasskey = {
  title: "Add a passkey",
  never: "Your sign-in opens your vault, so a passkey would add nothing.",
  custodians: {
    enough: "Whoever has the passkey and your sign-in opens your vault. They need no custodians and no secret.",
    keep: "Keep your secret. It gets you in when the passkey is gone.",
  },
  own: {
    enough: "Whoever has the passkey and your sign-in opens your vault. They need no key file.",
    keep: "Keep your key file. It gets you in when the passkey is gone.",
  },
  noRevoking: "Removing a passkey takes back no copy of your key. Only “My device was stolen” does that.",
  twice: "Your device asks you twice.",
  add: "Create the passkey",
  again: "Use the new passkey",
  added: "Your passkey is ready",
};

export const passkeyName = { label: "Name of the passkey", hint: "Such as “My phone”. The service can read this name." };

export const proveKey = {
  secret: "First type your secret. You will need it when the passkey is gone.",
  file: "First choose your key file. You will need it when the passkey is gone.",
  next: "Continue",
};

export const confirmWithPasskey = {
  show: "First show that you have your passkey or your key file.",
  passkey: "Use my passkey",
  file: "Choose the key file",
};

export const practice = {
  practise: "Practise your secret",
  practiseWhy: "You will need it when your passkey is gone.",
  check: "Check my secret",
  right: "That is your secret",
  forgot: "I forgot my secret",
  choose: "Choose a new secret",
  chooseWhy: "Your key and your items stay as they are.",
  passkeyAtEnd: "At the end, your device asks for your passkey.",
  spareInstead: "Use my spare key instead",
  kept: "Your new secret is stored",
  noPasskey: "You have no passkey, so choose your spare key file. If you have none, export your items under Protection before you lock.",
};
