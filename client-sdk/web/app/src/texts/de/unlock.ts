import type * as english from "../en/unlock.js";

export const unlock: typeof english.unlock = {
  filesDropped: "In Ihrem Tresor fehlen vielleicht Dateien. Entsperren Sie ihn, um mehr zu erfahren.",
  vault: "Tresor entsperren",
  key: "Schlüssel zurückholen",
  restart: (number: number) => `Geben Sie das Geheimnis von Neubeginn ${number} ein.`,
  unlock: "Entsperren",
  getBack: "Meinen Schlüssel zurückholen",
  keyFile: "Ich habe eine Schlüsseldatei",
  cantGetIn: "Ich komme nicht hinein",
  foreign: (count: number) => `Jemand hat ${count === 1 ? "einen Versuch" : `${count} Versuche`} verbraucht`,
  foreignAdvice:
    "Waren das nicht Sie, ändern Sie das Passwort Ihrer Anmeldung. Es war ein anderes Gerät, oder dieser Browser hat es vergessen.",
};

export const secretForm: typeof english.secretForm = {
  secret: "Ihr Geheimnis",
  all: (most: number) => `Sie haben ${most} ${most === 1 ? "Versuch" : "Versuche"}.`,
  left: (left: number, most: number) => `Noch ${left} von ${most} Versuchen. Das richtige Geheimnis bringt alle zurück.`,
  maybeCounted: "Das kann einen Versuch gekostet haben.",
  notCounted: "Das hat keinen Versuch gekostet.",
  last: "Das ist Ihr letzter Versuch",
  lastAdvice: "Ist er falsch, gilt dieses Geheimnis nie wieder. Lassen Sie sich Zeit und prüfen Sie Ihre Eingabe.",
  oneADay: "Lassen Sie sich Zeit: Eine falsche Eingabe kostet einen Tag",
  oneADayWhy: "Ein Verwahrer hat eine Sicherung eingespielt. Bis zur richtigen Eingabe haben Sie deshalb einen Versuch pro Tag.",
  waitAfterRestore: (time: string) =>
    `Wartezeit: ${time}. Ein Verwahrer hat eine Sicherung eingespielt, deshalb haben Sie einen Versuch pro Tag.`,
  wait: "Bitte warten Sie vor dem nächsten Versuch",
  waitFor: (time: string) => `Nach mehreren falschen Eingaben bremsen die Verwahrer das Raten. Wartezeit: ${time}.`,
  hints: {
    capsLock: "Ist die Feststelltaste an?",
    blankAtEnd: "Es beginnt oder endet mit einem Leerzeichen.",
    hiddenCharacter: "Es enthält ein unsichtbares Zeichen.",
    apostrophe: "Es enthält einen Apostroph. Handys tippen oft ’, Tastaturen aber '. Versuchen Sie den anderen.",
    quotationMark: 'Es enthält ein Anführungszeichen. Handys tippen oft „, Tastaturen aber ". Versuchen Sie das andere.',
    dash: "Es enthält einen Strich. Handys tippen oft –, Tastaturen aber -. Versuchen Sie den anderen.",
    otherLayout: "Es enthält Buchstaben, die nicht lateinisch sind. Stimmt die Tastaturbelegung?",
  },
};

export const allowSites: typeof english.allowSites = {
  title: "Lassen Sie die Erweiterung Ihre Verwahrer erreichen",
  lead: "Ihr Browser fragt Sie gleich und nennt die Websites dieses Dienstes und seiner Verwahrer. Ändern sie sich, fragt er wieder.",
  allow: "Weiter",
  refused: "Ohne diese Websites kann die Erweiterung Ihren Tresor nicht öffnen.",
};

export const passkeyUnlock: typeof english.passkeyUnlock = {
  title: "Tresor entsperren",
  unlock: "Mit Passkey entsperren",
  secret: "Lieber mein Geheimnis verwenden",
  keyFile: "Lieber meine Schlüsseldatei verwenden",
  without: "Ohne Passkey fortfahren",
  back: "Lieber einen Passkey verwenden",
  other: "Dieser Passkey antwortet hier anders",
  otherAdvice:
    "Das kommt vor, wenn Sie ihn von einem anderen Gerät aus nutzen. Entsperren Sie einmal ohne ihn. Danach können Sie ihn auch hier einrichten.",
};

export const waysIn: typeof english.waysIn = {
  welcome: "Willkommen zurück",
  open: "Tresor öffnen",
  title: "Tresor entsperren",
  stays: "Ihre Schlüsseldatei öffnet ihn. Die Datei bleibt auf diesem Gerät.",
  hadSecret:
    "Haben Sie früher mit einem Geheimnis entsperrt? Dann haben Ihre Verwahrer vielleicht geschlossen. Wählen Sie „Ich komme nicht hinein“.",
  instead: "Stattdessen die Schlüsseldatei verwenden",
  back: "Zurück",
  cantGetIn: "Ich komme nicht hinein",
};

export const keyFileChoice: typeof english.keyFileChoice = { choose: "Schlüsseldatei wählen" };

export const endangered: typeof english.endangered = {
  title: "Lassen Sie diese Seite offen",
  lead: "Ihr Geheimnis war richtig. Es war aber Ihr letzter Versuch, und die Verbindung brach ab, bevor die Verwahrer vom Erfolg erfuhren. Bis dahin hat nur diese Seite Ihren Schlüssel.",
  retry: "Erneut versuchen",
  advice:
    "Klappt das nicht, laden Sie Ihren Schlüssel herunter. Mit der Datei können Sie später unter „Ich komme nicht hinein“ ein neues Geheimnis wählen.",
  download: "Schlüssel herunterladen",
};
