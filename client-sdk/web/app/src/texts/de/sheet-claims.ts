import type * as english from "../en/sheet-claims.js";

export const sheetNames: typeof english.sheetNames = {
  name: (which) => `Blatt ${which}`,
  quoted: (label) => `„${label}“`,
  kinds: { drawer: "Für die eigene Schublade", trusted: "Für eine Vertrauensperson" },
  made: (date) => `Erstellt am ${date}`,
  existing: "Sie haben Wiederher\u00adstellungs\u00adblätter",
  wayBack: "Ein Blatt bringt den Tresor zurück, für den es erstellt wurde. Wenn Sie eines davon haben, verwenden Sie es zuerst.",
  use: "Ein Blatt verwenden",
};

export const sheetClaims: typeof english.sheetClaims = {
  claimed: (which) => `Jemand verwendet Ihr Wiederher\u00adstellungs\u00adblatt ${which}`,
  opens: (time) => `Wenn Sie es nicht stoppen, öffnet es Ihren Tresor am ${time}.`,
  open: "Seine Wartezeit ist vorbei. Es öffnet Ihren Tresor jetzt.",
  used: (time) => `Es wurde am ${time} geöffnet.`,
  usedByLogin: (time) => `Es wurde am ${time} mit Ihrer Anmeldung geöffnet.`,
  opened: (which, isFormer) => `Jemand hat Ihren Tresor mit ${isFormer ? "dem früheren " : ""}Blatt ${which} geöffnet`,
  unlockFirst: "Wollten Sie das nicht, entsperren Sie Ihren Tresor, und ersetzen Sie Ihren Schlüssel.",
  known: "Ich weiß, wer es war",
  stop: "Stoppen",
  inEffect: (which) => `Blatt ${which} ist fast gestoppt`,
  partly: (which) => `Blatt ${which} ist noch nicht gestoppt`,
  missing: (names) => `Lassen Sie diese Seite offen, bis die App ${names} erreicht hat.`,
  stopped: (which) => `Blatt ${which} ist gestoppt`,
  safe: "Niemand kann es jetzt verwenden.",
};
