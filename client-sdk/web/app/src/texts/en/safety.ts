/** What a person can still do to be safe. */

export const safety = {
  label: "Reminder",
  chores: "Your checklist",
  hide: "Hide",
  done: "Done:",
  open: "To do:",
  onlySpareKey: "Your spare key needs your sign-in, which may be deleted if you stay away.",
  steps: {
    contacts: {
      title: "Confirm your contacts, so that you can share again",
      action: "Exchange new links",
      afterNewKey: "Confirm each contact again, and send them your new link. Until then you cannot share with them.",
    },
    shares: {
      title: "Your new key has ended your sharing",
      action: "Renew what you shared",
      afterNewKey: "All sharing has ended. Share again what others should still read.",
    },
    sheet: {
      title: "What if you cannot get in one day?",
      why: "One printed page gets you back in, or your family if something happens to you.",
      action: "Print a recovery sheet",
      afterNewKey: "It gets you back in. Sheets from before no longer work.",
    },
    passkey: {
      title: "Get in with a touch",
      why: "A passkey opens your vault with one touch, your face, or the PIN of your device.",
      action: "Set up a passkey",
      afterNewKey: "Passkeys from before no longer work. Delete them on your devices.",
    },
    address: {
      title: "Hear of it if somebody tries to get in",
      action: "Get warnings by email",
      afterNewKey: "Those who keep your key cannot warn you yet, because they lack your email address.",
    },
  },
};
