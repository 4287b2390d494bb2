import type { ReactNode } from "react";
import type * as english from "../en/frame.js";

export const frame: typeof english.frame = {
  places: { things: "Ablage", shared: "Geteilt", contacts: "Kontakte", activity: "Verlauf", protection: "Schutz" },
  lock: "Sperren",
  signOut: "Abmelden",
  unfinished: "Etwas ist noch nicht fertig",
  drops: {
    lock: "Warten Sie, bis es fertig ist. Nach dem Sperren sehen Sie nicht, wie es ausgeht, und wartende Dateien können verworfen werden.",
    signOut: "Warten Sie, bis es fertig ist. Das Abmelden bricht es ab und kann Dateien verwerfen, die noch nicht gespeichert sind.",
  },
  anyway: { lock: "Trotzdem sperren", signOut: "Trotzdem abmelden" },
};

export const banners: typeof english.banners = {
  foreign: (count: number) => `Jemand hat ${count === 1 ? "ein Geheimnis" : `${count} Geheimnisse`} erfolglos versucht`,
  foreignAdvice:
    "Waren das nicht Sie, ändern Sie das Passwort Ihrer Anmeldung. Es war ein anderes Gerät, oder dieser Browser hat es vergessen.",
  seeActivity: "Wann war das?",
  itWasMe: "Das war ich",
  liars: (names: string) => `Falsche Antworten kamen von ${names}`,
  liarsAdvice: "Ihr Schlüssel kam von den anderen Verwahrern zurück und ist sicher. Bitte sagen Sie es dem Support.",
  notStored: (count: number) => `${count === 1 ? "Eine Datei wurde" : `${count} Dateien wurden`} vielleicht nicht gespeichert`,
  notSaved: "Ihre letzte Eingabe wurde nicht gespeichert",
  notStoredAdvice:
    "Die App wurde vorher gesperrt, abgemeldet oder neu geladen. Fügen Sie dieselben Dateien oder denselben Ordner erneut hinzu. Was schon gespeichert ist, wird übersprungen.",
  understood: "Verstanden",
  reset: "Jemand will Ihren Tresor zurücksetzen",
  resetAdvice: (date: string) =>
    `Ab dem ${date} kann ein leerer Tresor an seine Stelle treten. Waren das nicht Sie, ändern Sie auch das Passwort Ihrer Anmeldung.`,
  cancelReset: "Zurücksetzen abbrechen",
  paused: "Ihr Tresor wurde aus einer Sicherung wiederhergestellt",
  pausedShares:
    "Prüfen Sie Ihre Freigaben, beenden Sie die unerwünschten und setzen Sie dann die übrigen fort. Bis dahin kann sie niemand lesen, denn die Sicherung kann Freigaben enthalten, die Sie schon beendet hatten.",
  pausedAdvice: "Was Sie nach der Sicherung gespeichert haben, fehlt.",
  checkShares: "Freigaben prüfen",
  resumeSharing: "Diese Freigaben fortsetzen",
};

export const lostChanges: typeof english.lostChanges = {
  title: "Das fehlt in Ihrem Tresor",
  advice: "Fügen Sie es erneut hinzu, wenn Sie es noch haben. Mit dem Sperren verschwindet diese Liste.",
  version: (name: string, version: number) => `${name}, Version ${version}`,
  contact: (name: string) => `${name}, ein Kontakt`,
  more: (count: number) => `und ${count} weitere`,
  save: "Liste herunterladen",
  file: "fehlt.txt",
  understood: "Verstanden",
};

export const secretBanner: typeof english.secretBanner = {
  due: "Wissen Sie Ihr Geheimnis noch?",
  dueWhy: "Sie brauchen es, wenn Ihr Passkey weg ist. Geben Sie es ab und zu ein, damit Sie es behalten.",
  practise: "Jetzt eingeben",
  later: "In einer Woche fragen",
  few: "Zum Üben bleiben zu wenige Versuche",
  fewWhy:
    "Wählen Sie ein neues Geheimnis, solange Ihr Tresor offen ist. Wenn Sie Ihr Geheimnis sicher wissen, sperren Sie den Tresor und entsperren Sie ihn damit. Das bringt alle Versuche zurück.",
  lost: "Ihr Geheimnis gilt nicht mehr",
  lostWhy:
    "Falls Sie noch keinen Neubeginn hatten, kommen Sie nur mit Passkey, Schlüsseldatei oder Wiederherstellungsblatt hinein. Waren die Fehlversuche nicht Ihre, ändern Sie auch das Passwort Ihrer Anmeldung.",
  choose: "Neues Geheimnis wählen",
  closedWhy:
    "Wählen Sie ein neues, bevor Sie sperren. Verwahrer haben geschlossen, und zu wenige der anderen haben Ihren Schlüssel. Ihre Ablage bleibt.",
  renew: "Geben Sie einmal Ihr Geheimnis ein",
  renewWhy:
    "Einige Ihrer Verwahrer haben gewechselt oder brauchen einen frischen Teil Ihres Schlüssels. Die App kann ihn nur mit Ihrem Geheimnis erneuern.",
  check: "Geben Sie Ihr Geheimnis ein, bevor Sie sperren",
  checkWhy: "Die App hat Ihren Schlüssel erneuert. Sie konnte aber nicht prüfen, ob Ihre Verwahrer ihn zurückgeben.",
};

export const custodianBanners: typeof english.custodianBanners = {
  newcomers: (names) => <>Diese Verwahrer sind neu: {names}. Falls Sie das nicht erwarten, fragen Sie erst einen bisherigen Verwahrer.</>,
  blocked: "Bitten Sie einen Verwahrer um Hilfe",
  blockedWhy: (names) => (
    <>
      Bitten Sie {names}, einen fremden Schlüssel aus Ihrem Konto zu entfernen. Bis dahin kann dort kein Teil Ihres Schlüssels liegen.
      Vielleicht hat jemand Ihre Anmeldung benutzt. Ändern Sie deshalb auch deren Passwort.
    </>
  ),
  formerSecret: "Ihr altes Geheimnis gilt vielleicht noch",
  formerSecretWhy: (names) => <>Bei {names} liegt vielleicht noch ein Teil Ihres Schlüssels unter Ihrem alten Geheimnis.</>,
  missed: "Noch nicht jeder Verwahrer hat Ihren Schlüssel",
  unlockLater: "Entsperren Sie an einem anderen Tag noch einmal in diesem Browser, mit Ihrem Geheimnis.",
  missedWhy: (names, margin) => (
    <>
      Bei {names} fehlt ein Teil Ihres Schlüssels. Vorerst {margin > 1 ? "dürfen" : "darf"} {margin > 0 ? `nur ${margin}` : "keiner"} der
      anderen ausfallen.
    </>
  ),
};

export const passkeyBanners: typeof english.passkeyBanners = {
  second: (name: ReactNode) => <>{name} auch hier einrichten</>,
  secondWhy: "Verwenden Sie den Passkey noch einmal, auf demselben Weg wie vorhin.",
  setUp: "Passkey verwenden",
  no: "Nein, danke",
  ready: "Ihr Passkey funktioniert jetzt auch hier",
};
