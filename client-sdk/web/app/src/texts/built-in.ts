/** The English texts that say why the app does not start. They come with the first script, because a catalogue can fail to load. */
import type { Pair } from "./shapes.js";

export const BUILT_IN = {
  languageChoice: { language: "Language" },
  helpLink: { help: "Help" },
  brand: { extension: "Extension" },
  gate: {
    signedInAs: "Signed in as",
    signOut: "Sign out",
    locked: { idle: "This page locked itself after 15 minutes without use.", tab: "This page was locked from another tab." },
    finishing: ["Work from before the lock is still running", "Keep this page open, and stay signed in until it is done."] as Pair,
  },
  broken: {
    title: "The app has stopped",
    lead: "What you stored is safe. Check your connection, and allow this site to store data. If a reload does not help, send this to support:",
    reload: "Reload",
    retry: "Try again",
  },
  problems: {
    newVersion: ["There is a new version of this app", "Reload the page. What you stored is safe."] as Pair,
    notLoaded: ["A part of the app has not loaded", "Check your connection, and try again. Nothing is lost."] as Pair,
    portal: [
      "This network blocks the app",
      "If it is a public Wi-Fi, open any site in a new tab, and sign in there. Then try again.",
    ] as Pair,
    offline: ["You are offline", "Connect to the internet, and try again."] as Pair,
  },
};
