/** What a person can still do to be safe. */

export const safety = {
  label: "How safe you are",
  allDone: "You are well prepared",
  chores: "Your checklist",
  hide: "Hide",
  done: "Done:",
  open: "To do:",
  steps: {
    contacts: {
      name: "Contacts",
      title: "Confirm your contacts",
      why: "You have a new key. Exchange links with each contact, so that you can share again.",
      action: "Exchange new links",
      afterNewKey: "Confirm each contact again, and send them your new link. Until then you cannot share with them.",
    },
    shares: {
      name: "Sharing",
      title: "Your sharing has ended",
      why: "Your new key has ended it. Share again what others should still read.",
      action: "Renew what you shared",
      afterNewKey: "All sharing has ended. Share again what others should still read.",
    },
    sheet: {
      name: "Sheet",
      title: "What if you cannot get in one day?",
      why: "One printed page gets you back in, or your family if something happens to you.",
      action: "Print a recovery sheet",
      afterNewKey: "It gets you back in. Sheets from before no longer work.",
    },
    passkey: {
      name: "Passkey",
      title: "Get in with a touch",
      why: "A passkey opens your vault with one touch, your face, or the PIN of your device.",
      action: "Set up a passkey",
      afterNewKey: "Passkeys from before no longer work. Delete them on your devices.",
    },
    address: {
      name: "Alerts",
      title: "Hear of it if somebody tries to get in",
      why: "Give an email address. You then get a warning while you can still act.",
      action: "Get warnings by email",
      afterNewKey: "Those who keep your key cannot warn you yet, because they lack your email address.",
    },
  },
};
