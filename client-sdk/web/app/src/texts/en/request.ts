/** A request of a business. */
import type { RequestWarning } from "@custodian/client/vault";

export const request = {
  title: "A request",
  checking: "Checking who sent it…",
  refused: "The request cannot be opened",
  nothingShared: "Opening it has shared none of your items.",
  toItems: "Go to my items",
};

/** For each warning: what it is, what it means, and what the person confirms. */
export const requestWarnings: Record<RequestWarning, readonly [string, string, string]> & { tick: string } = {
  answeredBefore: [
    "You have answered this request before",
    "A second answer shares your items once more, and has a code of its own.",
    "I want to answer a second time",
  ],
  otherKey: [
    "This business has another key than last time",
    "It has replaced its keys, or somebody has taken over its website. Ask it by a way that you knew before.",
    "The business has confirmed the change to me",
  ],
  unconfirmedContact: [
    "You have not confirmed this business since you got a new key",
    "Whoever had your former key could have added it to your contacts. Read its address at the top once more.",
    "This is the business that I mean",
  ],
  tick: "Confirm this, or decline the request.",
};

export const consent = {
  title: "A request",
  asks: "asks for your details",
  checked: "The website at this address confirms that the request is its own. Read the address closely: only it says who asks.",
  what: "What you share",
  staysInVault:
    "What you add here also stays in your vault, for the next time. " +
    "The reader sees it under the name of its question, such as “Passport” or “Passport (2)”.",
  stopReplaced: "Stop sharing my earlier answer to these questions",
  readFor: (domain: string, time: string) => `${domain} can read this for ${time}.`,
  stop: "You can stop that at any time under “Shared”. What it has read by then stays with it.",
  onlyIfExpected: "Agree only if you began this yourself, or expected this link.",
  nothingChosen: "Tick at least one item, or decline.",
  agree: "Agree and share",
  decline: "Decline",
  declined: "Declined",
  storing: "Storing your new items in your vault…",
  sharing: "Sharing…",
};

export const question = {
  optional: "Optional",
  change: "Change",
  file: "Choose a file",
  items: "From my items",
  missing: "This still needs an answer.",
};

export const itemPicker = {
  search: "Search my items",
  none: "Nothing has that name.",
  more: "There are more. Search for a name.",
  cancel: "Cancel",
};

export const receiptCheck = {
  how: "To verify the file, run this command. Get vault-keys.json from the operator of the vault, never from whoever shows the receipt.",
};

export const chosenItem = { fromItems: "From my items" };

export const requestTerms = {
  writes: "writes",
  purpose: "What for",
  controller: "Responsible",
  kept: "Kept until",
  notSaid: "Not said",
  place: "Kept at",
  withdraw: "To withdraw",
};

export const answered = {
  shared: "Your answer is shared",
  before: "You have answered this request",
  received: (domain: string, time: string) => `${domain} got this on ${time}:`,
  stopped: "You have stopped sharing it since.",
  back: (domain: string) => `Continue at ${domain}`,
  code: "Your code",
  typeIt: (domain: string) => `Type this code into the page of ${domain} on which you began.`,
  orTypeIt: "If you began in another browser, type this code into the page there.",
  copy: "Copy the code",
  copied: "Copied",
  notCopied: "Select the code, and copy it by hand",
  secret: "Give the code to nobody else",
  why: "Whoever sent you the link could use it to pass your details off as their own.",
  toShared: "See what I share",
  again: "Answer again",
};
