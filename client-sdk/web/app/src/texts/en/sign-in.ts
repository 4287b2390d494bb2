/** Signing in, and the first time. */
import type { Level } from "../../settings/levels.js";
import type { LevelTexts } from "../shapes.js";

export const signIn = {
  vault: "Your documents, safe even if you lose your phone",
  key: "Your key, safe even if you lose your phone",
  private: "Everything is encrypted on your device. The servers cannot read it.",
  back: "On a new device, your sign-in and your secret bring it all back.",
  choose: "Everything is encrypted on your device. You choose who keeps the key.",
  kept: (name: string) => `Everything is encrypted on your device. ${name} keeps the key, and can open your vault.`,
  backAnyhow: "On a new device, you get it all back.",
  consent: "You decide who sees what, and for how long.",
  signIn: "Sign in",
  firstTime: "New here? The same button gets you started.",
  sheet: "I have a recovery sheet",
  signedOut: (host: string) => `You are signed out here. On a shared computer, also sign out at ${host}.`,
  again: "Sign in again",
  ended: "For your safety, a sign-in lasts only a short time.",
  byOther: "Another device has signed this one out. If you did not do that, first change the password of your sign-in.",
  renewed: "You are signed in again",
  close: "Close this tab, and go on where you were.",
};

export const requestWaits = { waits: "A request is waiting. You will see who asks, and for what, before anything is shared." };

export const looking = { looking: "One moment", unknown: "We cannot look for your key right now", retry: "Try again" };

export const firstTime = {
  who: "Who should keep your key?",
  why: "One key opens your vault. Later you can move down this list, and keep all your items.",
  title: "Choose your secret",
  lead: "Several custodians each keep a part of your vault's key. Your secret puts the parts together, on any device. They never see it.",
  spare: "Also download my key, as a spare",
  create: "Create my vault",
  other: "Choose differently",
};

export const levelChoice = {
  recommended: "Recommended",
  details: "Details",
  trust: "With every choice, you also trust this website while you use it.",
  trustExtension: "With every choice, you also trust the publisher of this extension.",
};

/** @param name The name of the service. */
export const levels = (name: string): Record<Level, LevelTexts> => ({
  service: {
    title: `${name} keeps my key`,
    benefit: "The easiest: you need only your sign-in.",
    risks: `${name} can open your vault. So can a thief of your sign-in, who can also destroy it.`,
    present: `${name} keeps your key, and can open your vault`,
  },
  custodians: {
    title: "Custodians keep my key",
    benefit: "Private, and safe if you lose a device: you need your sign-in and a secret.",
    risks:
      "Only custodians who conspire and guess your secret can open your vault. A thief of your sign-in can block the secret; a passkey or a spare key then gets you in.",
    present: "Custodians keep your key",
  },
  own: {
    title: "Only I keep my key",
    benefit: "Nobody else has your key: you need your sign-in and a key file.",
    risks: "Nobody else can open your vault. If you lose the file, nobody can help you.",
    present: "Only you keep your key",
  },
});

export const newSecret = {
  label: "New secret",
  advice: "Five random words are strong and easy to type. Do not use the password with which you sign in.",
  suggest: "Suggest five words",
  another: "Suggest other words",
  suggested: "Your suggested secret",
  next: "Continue",
  warning: "Nobody can reset your secret",
  keep: "Write it down, or put it into a password manager. Keep it apart from your phone.",
  repeat: "Type the secret once more",
  differs: "That is not the same. Try again, or go back and look at it.",
  back: "Back",
};

export const newKeyFile = {
  warning: "Nobody can replace this file",
  keep: "Keep two copies in safe places, such as a USB stick and a password manager. Never send it to anybody, not even to support.",
  download: "Download my key",
  show: "Now choose the file that you have saved. That shows that it works.",
};
