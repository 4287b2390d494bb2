/** The screen "Protection", and its tasks. */

export const protection = {
  title: "Protection",
  ready: "Ready",
  needsCare: "Needs your attention",
  toDo: "Still to do",
  browser: "This browser",
  emergency: "In an emergency",
  data: "Your data",
  secret: "Change the secret",
  secretWhy: "Your key and your items stay as they are.",
  spare: "Keep a spare key",
  spareWhy: "A file that gets you back in if the usual way fails.",
  downloaded: "Your key is in your downloads",
  stolen: "My device was stolen",
  export: "Download everything",
  exportWhy: "Your items in one zip file, or an export for another vault.",
  delete: "Delete my vault",
  renew: "Renew the key",
  renewWhy: "Today's custodians get fresh parts. Your secret and your items stay as they are.",
  renewed: "Your key is renewed",
};

export const levelSection = {
  title: "Who keeps my key",
  moveWhy: "Trust fewer people, and keep all your items.",
  left: "The custodians still keep a key of yours",
  leftWhy:
    "If it is your former key, it opens nothing that you store now. Until its secret destroys it, the app asks you for that secret first.",
  destroy: "Destroy the former key",
  destroyed: "Your former key is destroyed",
};

export const custodyStatus = {
  split: (all: number) => `Your key is split among ${all} custodians.`,
  how: (needed: number) =>
    `Any ${needed} of them give it back, together with your sign-in and your secret. ` +
    `If ${needed} of them conspired, they could guess at your secret without limit. So it must be hard to guess.`,
  website: "You also trust whoever runs this website, because you type the secret here.",
  health: {
    keeps: "Keeps a part",
    lacks: "Has no part",
    exhausted: "No attempts left",
    silent: "Does not answer",
    outOfOrder: "Out of order",
    faulty: "Answers wrongly",
    leaving: "Is leaving",
    leavingSilent: "Leaving, no answer",
    gone: "Has closed",
    unknown: "Not on the app's list",
  },
  lacking: "Your key needs a renewal",
  renewIt: "Renew it, so that you can get it back even if more custodians fail.",
  renew: "Renew the key",
  enough:
    "Enough custodians answer to unlock. A new secret needs most of them. A new recovery sheet and a deletion need all that are not leaving.",
  tooFew: "Too few custodians answer to unlock right now. If this lasts, export your items before you lock.",
  again: "Check again",
  other: "An earlier change did not finish",
  finish: "Unlock with the newest secret that you chose. If this note stays, or you forgot that secret, use “My device was stolen”.",
};

export const task = { back: "Protection" };

export const confirmKeyFile = { show: "First show that you have your present key file." };

export const calendarReminder = {
  title: "Get calendar reminders",
  why: "It is easy to forget a secret that you never type.",
  how: "Open this file with your calendar. It then reminds you every three months to unlock your vault. The file contains nothing secret.",
  download: "Download a calendar entry",
  file: "quarterly-reminder.ics",
  event: (name: string) => `Unlock ${name} with your secret`,
  eventAdvice: (address: string) =>
    `Typing your secret helps you remember it. Never write it into this calendar. Open the app as you usually do, at ${address}`,
};

export const downloadKey = {
  warning: "Whoever has this file needs no secret",
  keep: "Put it on a USB stick in a safe place. Then delete it from this device. Never send it to anybody, not even to support.",
  download: "Download my key",
};

export const deleteAll = {
  warning: "This cannot be undone",
  what: "All your items are deleted, all sharing ends, and whoever keeps your key for you destroys it. If you use that key for anything else, download it first.",
  export: "Export first",
  spare: "Download the key",
  next: "Continue",
  stays: "Others keep what they have already read, and their receipts. Backups keep your encrypted data until their operators delete them.",
  understood: "I understand that nobody can bring my items back.",
  delete: "Delete everything",
  notBegun: "This try has deleted nothing",
  unfinished: "The deletion is not finished",
  stay: "Your items may be gone already. Keep this page open, and try again until your key is destroyed too.",
  done: "Your vault is deleted",
  gone: "Your items and your key are gone, also from this browser.",
  otherKeys: "The custodians still keep a key of yours from before or after a fresh start. Only its own secret can delete it.",
  signOut: "Close and sign out",
};
