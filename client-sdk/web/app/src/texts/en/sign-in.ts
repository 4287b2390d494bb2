/** Signing in, and the first time. */
import type { Level } from "../../settings/levels.js";
import type { LevelTexts } from "../shapes.js";

export const signIn = {
  vault: "Your documents, safe even if you lose your phone",
  key: "Your key, safe even if you lose your phone",
  private: "Everything is encrypted on your device. The servers cannot read it.",
  encrypted: "Your device encrypts everything.",
  kept: (name: string) => `Everything is encrypted on your device. ${name} keeps the key, and can open your vault.`,
  consent: "You decide who sees what.",
  signIn: "Sign in",
  firstTime: "New here? Use the same button.",
  sheet: "I have a recovery sheet",
  signedOut: (host: string) => `You are signed out here. On a shared computer, also sign out at ${host}.`,
  again: "Sign in again",
  ended: "For your safety, a sign-in lasts only a short time.",
  byOther: "Another device has signed this one out. If you did not do that, first change the password of your sign-in.",
  renewed: "You are signed in again",
  close: "Close this tab, and go on where you were.",
};

export const requestWaits = { waits: "A request is waiting. You will see who asks, and for what, before anything is shared." };

export const looking = {
  looking: "One moment",
  loading: "Loading the app…",
  unknown: "We cannot look for your key right now",
  retry: "Try again",
};

export const firstTime = {
  who: "Who should keep your key?",
  why: "It opens your vault.",
  title: "Choose your secret",
  lead: "It unlocks your vault on any device.",
  create: "Create my vault",
  elsewhere: "Your vault was already set up",
  elsewhereAdvice: "Open it with what you chose first, for example in another tab. What you chose just now was not saved.",
  other: "Back",
};

export const levelChoice = {
  recommended: "Recommended",
  details: "Risks",
  trust: "With every choice, you also trust this website while you use it.",
  trustExtension: "With every choice, you also trust the publisher of this extension.",
};

/**
 * @param name The name of the service.
 * @param custodians The names of the custodians, as a list in a sentence.
 */
export const levels = (name: string, custodians: string): Record<Level, LevelTexts> => ({
  service: {
    title: `${name} keeps my key`,
    benefit: `Easiest, but ${name} can open your vault.`,
    risks: `${name} can open your vault. So can a thief of your sign-in, who can also destroy it.`,
    present: `${name} keeps your key, and can open your vault`,
  },
  custodians: {
    title: "Custodians keep my key",
    benefit: `${custodians} each keep one part, locked with your secret. None can open your vault alone.`,
    risks:
      "Only custodians who conspire and guess your secret can open your vault. A thief of your sign-in can block the secret; a passkey or a spare key then gets you in.",
    present: "Custodians keep your key",
  },
  own: {
    title: "Only I keep my key",
    benefit: "In a file that you must never lose.",
    risks: "Nobody else can open your vault. If you lose the file, nobody can help you. This choice is final.",
    present: "Only you keep your key",
  },
});

export const newSecret = {
  label: "New secret",
  advice: "Do not reuse your sign-in password.",
  suggest: "Suggest five words",
  another: "Suggest other words",
  suggested: "Your suggested secret",
  warning: "Nobody can reset your secret",
  keep: "Write it down, and keep it apart from your phone.",
  repeat: "Type the secret once more",
  differs: "That is not the same. Capitals and spaces count.",
};

export const newKeyFile = {
  warning: "Nobody can replace this file",
  keep: "Keep two copies in safe places, such as a USB stick and a password manager. Never send it to anybody, not even to support.",
  download: "Download my key",
  show: "Now choose the file that you have saved. That shows that it works.",
};
