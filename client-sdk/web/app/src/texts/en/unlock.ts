/** Unlocking the vault. */

export const unlock = {
  filesDropped: "Some files may be missing from your vault. Unlock it to learn more.",
  vault: "Unlock your vault",
  key: "Get your key back",
  restart: (number: number) => `Type the secret of fresh start ${number}.`,
  unlock: "Unlock",
  getBack: "Get my key back",
  keyFile: "I have a key file",
  cantGetIn: "I can't get in",
  foreign: (count: number) => `Somebody has used ${count === 1 ? "one attempt" : `${count} attempts`}`,
  foreignAdvice: "If that was not you, change the password of your sign-in. It was on another device, or this browser has forgotten it.",
};

export const secretForm = {
  secret: "Your secret",
  all: (most: number) => `You have ${most} ${most === 1 ? "attempt" : "attempts"}.`,
  left: (left: number, most: number) => `${left} of ${most} attempts left. The right secret brings them all back.`,
  maybeCounted: "This try may have cost an attempt.",
  notCounted: "This try cost no attempt.",
  last: "This is your last attempt",
  lastAdvice: "If it is wrong, this secret never works again. Take your time, and check what you type.",
  oneADay: "Take your time: a wrong secret costs a day",
  oneADayWhy: "A custodian has restored a backup, so you have one attempt a day until you type the right secret.",
  waitAfterRestore: (time: string) => `You can try again in ${time}. A custodian has restored a backup, so you have one attempt a day.`,
  wait: "Please wait before the next attempt",
  waitFor: (time: string) => `After several wrong secrets, the custodians slow guessing down. You can try again in ${time}.`,
  hints: {
    capsLock: "Is Caps Lock on?",
    blankAtEnd: "It begins or ends with a space.",
    hiddenCharacter: "It has an invisible character.",
    apostrophe: "It has an apostrophe. Phones often type ’ where keyboards type ', so try the other one.",
    quotationMark: 'It has a quotation mark. Phones often type “ where keyboards type ", so try the other one.',
    dash: "It has a dash. Phones often type – where keyboards type -, so try the other one.",
    otherLayout: "It has letters that are not Latin. Is the right keyboard layout on?",
  },
};

export const allowSites = {
  title: "Let the extension reach your custodians",
  lead: "Your browser will ask you, and list the sites of this service and its custodians. It asks again if they change.",
  allow: "Continue",
  refused: "The extension cannot open your vault without these sites.",
};

export const passkeyUnlock = {
  title: "Unlock your vault",
  unlock: "Unlock with a passkey",
  secret: "Use my secret instead",
  keyFile: "Use my key file instead",
  without: "Go on without a passkey",
  back: "Use a passkey instead",
  other: "That passkey answers differently here",
  otherAdvice: "This can happen when you use it from another device. Unlock without it once. Then you can make it work here too.",
};

export const waysIn = {
  welcome: "Welcome back",
  open: "Open my vault",
  title: "Unlock your vault",
  stays: "Your key file opens it. The file stays on this device.",
  hadSecret: "Did you unlock with a secret before? Then your custodians may have closed. Press “I can't get in”.",
  instead: "Use my key file instead",
  back: "Back",
  cantGetIn: "I can't get in",
};

export const keyFileChoice = { choose: "Choose the key file" };

export const endangered = {
  title: "Keep this page open",
  lead: "Your secret was right. But it was your last attempt, and the connection broke before the custodians heard that it worked. Until they do, only this page has your key.",
  retry: "Try again",
  advice: "If that keeps failing, download your key. With that file, “I can't get in” lets you choose a new secret later.",
  download: "Download my key",
};
