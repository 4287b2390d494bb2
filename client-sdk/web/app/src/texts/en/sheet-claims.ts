/** The names and claims of the person's own recovery sheets. They also show before the vault is open. */

export const sheetNames = {
  name: (which: string) => `Sheet ${which}`,
  quoted: (label: string) => `“${label}”`,
  kinds: { drawer: "For my own drawer", trusted: "For somebody I trust" },
  made: (date: string) => `Made on ${date}`,
  existing: "You have recovery sheets",
  wayBack: "A sheet brings back the vault for which it was made. If you have one of them, use it first.",
  use: "Use a sheet",
};

export const sheetClaims = {
  claimed: (which: string) => `Somebody is using your recovery sheet ${which}`,
  opens: (time: string) => `Unless you stop it, it opens your vault on ${time}.`,
  open: "Its waiting time is over, so it opens your vault now.",
  used: (time: string) => `It was opened on ${time}.`,
  usedByLogin: (time: string) => `It was opened with your sign-in on ${time}.`,
  opened: (which: string, isFormer: boolean) => `Somebody has opened your vault with ${isFormer ? "the former " : ""}sheet ${which}`,
  unlockFirst: "If you did not want that, unlock your vault, and replace your key.",
  known: "I know who it was",
  stop: "Stop it",
  inEffect: (which: string) => `Sheet ${which} is almost stopped`,
  partly: (which: string) => `Sheet ${which} is not stopped yet`,
  missing: (names: string) => `Keep this page open until the app has reached ${names}.`,
  stopped: (which: string) => `Sheet ${which} is stopped`,
  safe: "Nobody can use it now.",
};
