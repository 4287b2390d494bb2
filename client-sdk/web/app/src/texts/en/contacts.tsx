/** The person's contacts, and their own link. */
import type { ReactNode } from "react";

export const contacts = {
  title: "Contacts",
  lead: "Two people can share once each has added the other.",
  add: "Add a contact",
  none: "No contacts yet",
  begin: "Send somebody your link, or open theirs. One link is enough. A business that sends you a request needs no link.",
  doubt: "Confirm your contacts again",
  doubtWhy:
    "Your keys were replaced, and whoever had the former ones could have changed this list. You can share nothing with an unconfirmed contact until you add their link again. A business is confirmed when you answer its next request.",
  unconfirmed: "Not confirmed",
  confirm: "Confirm",
  hasAdded: "They have added me",
  confirmOne: (name: string) => `Confirm ${name}`,
  rename: (name: string) => `Rename ${name}`,
  remove: (name: string) => `Remove ${name}`,
};

export const myLink = {
  link: "Your link",
  code: "Your link as a QR code",
  how: "Let the other person scan this code with their phone's camera, or send them the link. It gives nobody access to your items.",
  copy: "Copy my link",
  copied: "Link copied",
  byHand: "This browser does not let the app copy. Select the link, and copy it yourself.",
  mustAdd: (name: ReactNode) => <>{name} must add you too</>,
  tellNumber: "Tell them this number. They enter it under Contacts, with “Add a contact”.",
  orLink: "If their app takes no number, send them your link.",
  untilThen: "Until then, they see nothing that you share. Send them your link, if you have not done that yet.",
};

export const contactDialogs = {
  addTitle: "Add a contact",
  add: "Add",
  added: "Contact added",
  link: "Their link or number",
  linkHint:
    "Paste their link. If they have opened yours, type the number that their app shows. Take either only from the person themselves.",
  opened: "You have opened somebody's contact link. The link does not say whose it is. Go on only if you know who gave it to you.",
  name: "Name",
  nameHint: "They will see this name when you share something with them.",
  confirmTitle: (name: ReactNode) => <>Confirm {name}</>,
  confirmHow:
    "Ask this person for their link again, face to face or in a call. Do not take it from a message that a thief could have changed.",
  confirm: "Confirm",
  confirmed: "Contact confirmed",
  renameTitle: "Rename the contact",
  rename: "Rename",
  removeTitle: (name: ReactNode) => <>Remove {name}?</>,
  removeEffect:
    "They can no longer read anything of yours, and you no longer see what they share. The app does not tell them. Copies that they have made stay with them.",
  removeRecord:
    "Shared and Activity keep what they have read, but only under the name in each consent, or under a business's domain. The names and receipts of what they shared with you disappear until you add them again.",
  remove: "Remove",
  removed: "Contact removed",
  noLink: "This is not one whole contact link. Copy all of it again.",
  noNumber: "Nobody has sent you this number. Compare all 8 digits, or ask the person for their link.",
  numberInDoubt: "Somebody else may be using this number. Ask the person for their link.",
  ownLink: "This is your own link. Send it to the other person, or ask for theirs.",
  otherPerson: "This link belongs to another account than this contact. If the link is right, remove the contact and add the person again.",
  nameTaken: "Another contact has this name. Choose a different one, or remove that contact first.",
  knownAs: (name: string) => `This link belongs to a contact that you have under another name: ${name}`,
};
