/** Texts that any screen can show. */
import type { Step } from "../../bridge/topics.js";
import { BUILT_IN } from "../built-in.js";

export const languageChoice = BUILT_IN.languageChoice;

export const helpLink = BUILT_IN.helpLink;

export const brand = BUILT_IN.brand;

export const gate = BUILT_IN.gate;

export const dialog = { cancel: "Cancel", unsaved: "What you typed is not saved yet. To drop it, press Cancel." };

export const lockWarning = { title: "This page locks in a minute.", stay: "Keep it open" };

export const secretField = { show: "Show the secret", hide: "Hide the secret" };

export const progress: Record<Step["name"] | "loading", string> = {
  loading: "One moment…",
  describing: "Asking the custodians…",
  stretching: "Working on your secret, on this device…",
  preparing: "Preparing the custodians…",
  depositing: "Handing over the parts of your key…",
  activating: "Putting the key into effect…",
  evaluating: "Collecting the parts of your key…",
  resending: "Keep this page open. Too few custodians have answered, so we are asking again for a minute…",
  confirming: "Confirming with the custodians…",
  retiring: "Destroying the former key…",
  deleting: "Destroying the key…",
  checking: "Checking that your key comes back…",
  downloading: "Downloading the list of your items…",
  decrypting: "Decrypting and checking the list…",
  opening: "Opening and checking your vault…",
};

export const notSaved = {
  title: "The file was probably not saved",
  advice: "This page runs inside another app, which cannot save files. Open this address in your browser, and download the file there:",
  understood: "Understood",
};

export const unfitBrowser = {
  title: "This browser cannot run the app",
  lead: "Update it, or use another one. What you stored is safe.",
  lockdown: "If Lockdown Mode is on, turn it off for this website alone. In Safari, that is in the website's settings, beside the address.",
  missing: "The browser lacks:",
};

export const broken = BUILT_IN.broken;

export const closing = {
  title: (name: string, date: string) => `${name} closes on ${date}`,
  vault: "After that day, you can no longer open a vault here. Download everything before then.",
  key: "After that day, you can no longer get a key back here. Download yours before then.",
  download: "Download everything",
};
