/** An app without a vault. */

export const keepKey = {
  title: "Keep a key",
  lead: "This device encrypts your key, and splits what opens it among several custodians. None of them can read it.",
  secret: "Choose your secret",
  why: "With your sign-in and this secret, you get the key back on any device.",
  keep: "Keep my key",
};

export const keyIsBack = {
  title: "Your key is here",
  lead: "It has just come back from the custodians, and they go on keeping it. Show its file to nobody.",
  download: "Download my key",
  change: "Change the secret",
  lock: "Lock",
};
