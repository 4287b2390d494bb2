/** Asking for the secret again, and changing it. */

export const earlierStarts = {
  earlier: "Have you made a fresh start before?",
  advice: "Then pick that number, and unlock with its secret. Pick only a number that you wrote down yourself.",
  name: (number: number, date: string | undefined) => `Fresh start ${number}${date ? `, of ${date}` : ""}`,
};

export const changeSecret = {
  first: "First type the secret that you have now.",
  next: "Continue",
  change: "Change my secret",
  same: "That is your present secret. Choose another one.",
  keepBoth: "Keep both secrets for now",
  either: "If the change stopped halfway, either of them may be the one that unlocks. Try the new one first.",
  notStored: "Your new secret was not stored",
  usePresent: "Keep using your present secret.",
  unchecked: "Your new secret is stored, but not every custodian has confirmed it. Unlocking with the new one finishes the change.",
  changed: "Your secret is changed",
  everywhere: "Use the new one from now on, on all your devices. The former one no longer works.",
  done: "Done",
};
