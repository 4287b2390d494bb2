/** The addresses for email alerts. */
import type { NoticeProblem } from "@custodian/client/custody";
import type { AlertServer } from "../../engine/protection/email-view.js";
import type { Level } from "../../settings/levels.js";
import { typed } from "../shapes.js";

export const email = {
  title: "Email alerts",
  ask: "Where should we warn you?",
  askWhy: "Get an email if somebody tampers with your vault or key.",
  why: (level: Level): string =>
    level === "custodians"
      ? "Get an email if somebody tries to guess your secret, replaces your key, or deletes your data."
      : "Get an email if somebody replaces your key, or resets or deletes your vault.",
  address: "Email address",
  advice: "Use a different address from the one you sign in with.",
  mistake: "Type one address, such as name@example.com. Before the @, it can have no accents or umlauts.",
  save: "Save the address",
  skip: "Not now",
  next: "Continue",
  back: "Back",
  fromBefore: "Your sign-in has addresses from before. Remove any that you do not know.",
  none: "You have no address for warnings.",
  full: "You can have two addresses. To add another, remove one first.",
  add: "Add an address",
  addAgain: "Add again",
  added: "The address is saved. Each server sends it a first email within 15 minutes. To check it now, ask for a test email.",
  remove: "Remove",
  removeTitle: (address: string) => `Remove ${address}?`,
  removeEffect:
    "We tell this address, and it gets warnings for 30 more days. So nobody can turn your warnings off in secret. A warning has none of your data.",
  removed: "The address is removed.",
  removedUntil: (date: string) => `Removed. It gets warnings until ${date}.`,
  partial: (count: number, all: number) => `Only ${count} of ${all} servers ${count === 1 ? "has" : "have"} this address.`,
  missingAt: (servers: string) => `It is missing at: ${servers}.`,
  whose: "If you do not know it, somebody has your sign-in. Change its password, and remove the address.",
  mine: "It is mine: add it everywhere",
  notEverywhere: "Not every server has taken the change",
  notRead: "Not every server has shown its addresses",
  retry: "Try again",
  vault: "Vault server",
  telling: (count: number, all: number) => `Servers that send warnings: ${count} of ${all}`,
  test: {
    why: "A server does not learn whether its emails reach you. Test that once or twice a year.",
    send: "Send me a test email",
    coming: (count: number) =>
      count === 0 ? "No server sends a test email now" : `${count === 1 ? "One server sends" : `${count} servers send`} you a test email`,
    look: (servers: string) =>
      `Expect emails from: ${servers}. If one is missing after an hour, look in your spam folder. ` +
      "If it is not there, add another address, and tell support.",
    delayed: (servers: string) => `${servers}: A test email was sent in the last 24 hours. Try again tomorrow.`,
  },
  states: typed<Record<AlertServer["state"], string>>({
    mail: "Sends email",
    noAddress: "Has no address",
    app: "Tells the service",
    none: "Sends no warnings",
    unreachable: "Does not answer",
    refused: "Refuses",
    faulty: "Answers wrongly",
  }),
  failures: typed<Record<NoticeProblem, string>>({
    unreachable: "No answer. Try again later.",
    refused: "The request was refused. If that lasts, tell support.",
    faulty: "The answer was wrong. Tell support.",
    twoAddresses: "Two other addresses are there. Remove one first.",
    fourAddresses: "Four addresses get warnings there, with the removed ones. Wait until one ends, or add one of them again.",
    delayed: "This address was added too often today. Try again tomorrow.",
  }),
};
