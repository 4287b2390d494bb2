/** Sharing items, asks and receipts. */
import type { ReactNode } from "react";

export const shareDialog = {
  title: (name: ReactNode) => <>Share “{name}”</>,
  noContact: "You can share with your contacts, and you have none yet. Add the person first.",
  noneConfirmed: "Your keys were replaced, and you have confirmed no contact since. Confirm the person first.",
  toContacts: "Go to Contacts",
  reader: "With whom",
  choose: "Choose a contact",
  unconfirmed: "Not confirmed, see Contacts",
  purpose: "What for",
  business: "Businesses get only answers to their requests",
  gone: "Their vault no longer exists",
  purposeHint: "Such as “to book our flight”. Your contact sees this.",
  share: "Share",
  shared: "Done. You can stop it under Shared.",
};

export const agreement = {
  howLong: "How long",
  periods: { 1: "Until tomorrow", 7: "One week", 30: "30 days", 365: "One year", day: "Until a day that I choose" },
  lastDay: "Last day",
  past: "Choose today or a later day.",
  sentence: (who: string, what: string, day: string) =>
    `${who} will be able to read “${what}” until the end of ${day}, but no later version of it. You can stop this at any time. Copies made by then stay with the reader.`,
  withdraw: "in the app, under Shared",
};

export const readingDialog = { close: "Close" };

export const shared = { title: "Shared", byMe: "By me", withMe: "With me" };

export const shareCards = {
  more: "Show more",
  purpose: "What for",
  controller: "Responsible",
  kept: "Kept until",
  notSaid: "Not said",
  place: "Kept in",
};

export const asks = {
  title: "Waiting for your answer",
  asked: (day: string) => `Asked on ${day}`,
  asksFor: "Asks for",
  unconfirmed: "You have not confirmed this contact since your keys were replaced. A thief may be asking.",
  toContacts: "Go to Contacts",
  answer: "Answer",
  answerTitle: (name: ReactNode) => <>Answer {name}</>,
  writes: "Your contact writes",
  item: "Answer with",
  choose: "Choose one of your items",
  missing: "If it is not in your vault yet, add it under My items first. This question will wait.",
  share: "Share",
  shared: "Shared",
  decline: "Decline",
  declineTitle: "Decline this?",
  declineEffect: "Nothing is shared, and your contact is not told. They can ask again.",
};

export const sharedByMe = {
  none: "You share nothing right now",
  begin: "Open one of your items and choose Share. Your answers to businesses appear here too.",
  toItems: "Go to My items",
  current: "Shared now",
  ended: "Ended",
  running: (time: string) => `Can read until ${time}`,
  unchecked: (time: string) => `Shared until ${time}`,
  paused: (time: string) => `Paused, so they cannot read it right now. The sharing ends on ${time}`,
  waiting: (time: string) => `They see it only after they have added you. The sharing ends on ${time}`,
  unasked: () => "Does not arrive, because a business sees only your answers to its requests",
  gone: () => "Cannot read it, because their vault no longer exists",
  newKeys: (time: string) => `They have new keys, so ask whether they can still read it. The sharing ends on ${time}`,
  toNumber: "Show the number that they need",
  ifUnseen: "If they cannot find it, add their link again under Contacts, and tell them the new number.",
  stopped: (time: string) => `Stopped on ${time}`,
  over: (time: string) => `Ran out on ${time}`,
  formerContact: "A removed contact",
  deleted: "A deleted item",
  oldVersion: (version: number) => `Older version ${version}`,
  lastRead: (time: string) => `Last read ${time}`,
  looking: "Looking up when it was read…",
  unknown: "Not known whether it was read",
  notRead: "Not read",
  notLately: "Not read lately",
  unsigned: "The times of reading are the vault's word. This app cannot check them.",
  receipt: "Receipt",
  receiptFor: (name: string) => `Receipt for ${name}`,
  stop: "Stop sharing",
  stopTitle: (name: ReactNode) => <>Stop sharing with {name}?</>,
  stopEffect: "From now on, they can no longer read:",
  stopEffectOfVersion:
    "They can still read another version, until you stop that too. From now on, they can no longer read this version of:",
  stopsDuplicates: "You have shared this with them more than once. Those shares end too.",
  copiesStay: "Copies that they have already made stay with them. To have those deleted, ask them.",
  hasStopped: "Sharing stopped",
  hasStoppedVersion: "Stopped. They can still read another version.",
};

export const record = {
  number: (number: number) => `no. ${number}`,
  quoted: (words: string) => `“${words}” in the consent`,
};

export const sharedWithMe = {
  none: "Nothing is shared with you right now",
  begin: "If you expect something, check that you and the other person have added each other under Contacts.",
  toContacts: "Go to Contacts",
  unreadable: (name: ReactNode) => <>{name} shares something that you cannot open</>,
  shareAgain:
    "It is damaged, or for a key that is not yours. If quantum-safe encryption is off, turn it on. Then ask them to stop this share and make a new one. If you suspect a theft, first choose “My device was stolen” under Protection.",
  current: "Shared with you now",
  ended: "Ended",
  running: (time: string) => `You can read it until ${time}`,
  refused: () => "You cannot read it right now. Its owner's sharing may be paused, so ask them.",
  ownerGone: () => "Its owner's vault was deleted. The receipt stays for 90 days after that.",
  stopped: () => "No longer shared",
  over: (time: string) => `Ran out on ${time}`,
  unconfirmed: "Contact not confirmed",
  isSeen: "Its owner can see when you open it.",
  open: "Open",
  opening: "Opening…",
  receipt: "Receipt",
  from: "From",
  file: "File",
  size: "Size",
  agreed: "What the owner agreed to",
  download: "Download",
  downloading: "Downloading… Close this window to cancel.",
};

export const receiptDialog = {
  title: "Receipt",
  what: "This file proves who agreed to what, and when. The shared item itself is not in it.",
  withEnd: "It also shows when the sharing was stopped.",
  withoutEnd: "If the sharing is stopped later, download a new receipt that shows it.",
  code: "This receipt contains your code for the business",
  codeRisk: "With that code, a stranger could pass your answer off as theirs. Never give the receipt to somebody who sent you the link.",
  unchecked: "This app cannot check the vault's signature on the receipt.",
  download: "Download",
  file: "receipt",
};

export const hybridKey = {
  offer: "Protect what others share with you for longer",
  why: "Quantum-safe encryption also withstands the computers that may exist in some years.",
  olderPrograms: "Programs that you have not updated do not show quantum-safe shares.",
  turnOn: "Turn on",
  turnOff: "Turn off",
  decline: "No, thanks",
  on: "Quantum-safe encryption is on for new shares.",
  off: "Quantum-safe encryption is off.",
  downgrade: "Share with standard encryption this time",
  hybrid: "Quantum-safe encryption",
  received: "Sent to you with quantum-safe encryption",
  mixed: "Not quantum-safe, because the same version was also shared with standard encryption",
  classical: "Standard encryption, not quantum-safe",
};
