/** For somebody who has the code of a recovery sheet. They may never have heard of this app, and may just have lost its owner. */
import type { Pair } from "../shapes.js";

export const sheetCode = {
  title: "Use a recovery sheet",
  lead: "Type the code from the sheet. You need no account. This only checks the sheet, and starts nothing.",
  linked: "The code from your sheet is filled in. You need no account. This only checks the sheet, and starts nothing.",
  code: "Code",
  hint: "28 letters and digits. Capitals, spaces and hyphens do not matter.",
  check: "Check the sheet",
  mistakes: {
    character: "The code has only letters and digits, and never a U. Compare it with the sheet.",
    length: "The code has seven groups of four characters. Check that none is missing or typed twice.",
    checksum: "There is a typing mistake in the code. Compare it with the sheet, group by group.",
  },
  unknown: "No sheet with this code is known here",
  unknownAdvice: (host: string) =>
    `Check that the address on the sheet is ${host}. If it is, the sheet was never finished, ` +
    "was deleted long ago, or has lost all its custodians. Look for a newer one.",
  locked: "This page is locked",
  lockedAdvice: "It has forgotten the code. Type it again to go on where you were.",
  isItYours: "Did you make this sheet yourself?",
  own: "Sign in first, and give the code afterwards. A sheet for your own drawer then opens at once.",
  signIn: "Sign in first",
  back: "Back",
  leave: "Close",
};

export const sheetIdle = {
  title: "This sheet works",
  what: (name: string, hasVault: boolean) =>
    hasVault ? `It opens the documents that its owner keeps in ${name}.` : `It brings back a key that its owner keeps with ${name}.`,
  made: {
    drawer: (date: string) => `They made it on ${date}, for themselves.`,
    trusted: (date: string) => `They made it on ${date}, for somebody they trust.`,
  },
  wait: (time: string) => `First there is a waiting time of ${time}. It protects the owner if a sheet is stolen.`,
  told: "The owner is told when you start it, and can stop it.",
  read: "If nobody stops it, you can then read and download everything.",
  key: "If nobody stops it, you can then download the key.",
  worn: "This sheet may stop working. If you need it, start now. If not, ask the owner for a new one.",
  start: "Start the wait and tell the owner",
  nothingYet: "Nothing has started yet. To only test the sheet, close this page.",
  own: "Sign in, and give the code again. Then you need not wait. If you have lost your sign-in, wait as anybody does.",
};

export const sheetWaiting = {
  title: "The waiting time has started",
  lead: "Until it is over, the owner can stop it.",
  opens: "The sheet opens on",
  close: "You can close this page. We send you no reminder, so open the downloaded entry, or note the date.",
  comeBack: "Keep the sheet safe. Come back with it within 30 days after that date, on any device.",
  calendar: "Download a calendar entry",
  event: (name: string) => `Open the recovery sheet for ${name}`,
  eventAdvice: (address: string) => `You have 30 days from this date. Take the printed sheet, and type its code at ${address}`,
  eventFile: "reminder.ics",
  silent: (names: string) => `No answer from ${names}`,
  silentAdvice: "Your date stays the same. To be safe, check the sheet again tomorrow.",
  unclaimed: (names: string) => `The wait has not started at ${names}`,
  unclaimedAdvice: "Start it there too, in case one of the others fails later. Your date stays the same.",
  claimAgain: "Start it there too",
};

export const sheetReady = {
  title: "The waiting time is over",
  read: "You can now read and download everything that the owner has stored.",
  key: "You can now download the owner's key.",
  until: (date: string) => `You can open the sheet until ${date}. After that, you would have to wait again.`,
  told: "The owner is told when you open it.",
  own: "This is your own sheet",
  ownLead: "It works, and you can open it now.",
  worn: "This sheet may stop working. Print a new one under “Protection”.",
  ownTold: "To only test the sheet, close this page.",
  open: "Open the sheet",
  signIn: "Sign in, and give the code again. Then you get your whole vault back, and can also change it.",
};

export const sheetStopped = {
  title: "This sheet was stopped",
  lead: "Somebody with the owner's sign-in has stopped it. Ask the owner to resume it, in the app under “Protection”. Then start the wait again.",
  own: "It was stopped with your sign-in. Resume it to use it. If you did not stop it, change the password of your sign-in.",
  resume: "Resume the sheet",
  signIn: "Sign in, and give the code again. Then you can resume it here.",
  keep: "Keep the sheet. The same code works once it is resumed.",
  again: "Check again",
};

export const sheetFails = {
  reasons: {
    deleted: [
      "This sheet no longer works",
      "It was deleted. That also happens when the owner gets a new key. Look for a newer sheet, or ask the owner for one.",
    ],
    wornOut: [
      "This sheet no longer works",
      "Too many of the custodians that guarded it have closed. Look for a newer sheet. If there is none, keep this one, and ask support.",
    ],
    damaged: [
      "This sheet cannot be opened",
      "Your code is right, but what is stored for it is damaged. Use another sheet, or ask support.",
    ],
  } satisfies Record<string, Pair>,
  other: "Use another sheet",
  help: "Ask support",
};

export const sheetKey = {
  noPass: "Download the key first",
  noPassLead: "The vault does not let this sheet in. But the sheet has given you the owner's key, which opens it with the owner's sign-in.",
  keep: "Keep the key's file in a safe place. Show it to nobody, and never use it for a vault of your own.",
  ask: "If the owner has died, ask the provider below for the owner's sign-in. They may want a death certificate.",
  signIn:
    "Sign in here as the owner, and choose the key's file. If the app asks for a secret, press “I can't get in”, and then “I have my " +
    "key as a file”. You need no new secret, and no reset.",
  provider: "Provider of the sign-in",
  account: "The owner's account there",
  why: "Why does this happen?",
  because:
    "The vault has no note of this sheet, for example because it was restored from a backup. If the owner can still unlock the app, " +
    "that repairs it. The vault may also have been deleted.",
  fails: "You have the key, but the vault does not open",
  failsLead: "Download the key first. With the owner's sign-in, it opens the vault also after this sheet has closed.",
  retry: "Try again",
};

export const sheetOpened = {
  secret: "Choose a new secret",
  secretLead: "The sheet has brought your key back. You keep all your items.",
  onlyRead: "Only read my items",
  back: "Your key is back",
  newFile: "Save it as a new key file, which you need the next time. Keep two copies in safe places.",
  enter: "Open my vault",
  key: "The key is here",
  keyLead: "Download it, and keep its file in a safe place. Show it to nobody.",
  download: "Download the key",
};

export const sheetVault = {
  items: "Stored items",
  readOnly: "Read only",
  why: "A recovery sheet has opened this vault. Only what you download stays on this device.",
  empty: "This vault is empty",
  emptyAdvice: "Its owner has stored nothing in it.",
  export: "Download everything",
  exportLead: "You get one zip file, which any computer can open.",
  has: "It also has the earlier versions and the trash. Its file names are made for a program.",
  key: "The owner's key",
  keyWhy: "With the owner's sign-in, it opens this vault also after the sheet has closed. Never use it for a vault of your own.",
};
