import type * as english from "../en/activity.js";

export const activity: typeof english.activity = {
  title: "Verlauf",
  lead: "Was mit Ihrem Schlüssel, Ihren Blättern und Ihrer Ablage geschah. Die letzten Sekunden können fehlen.",
  refresh: "Aktualisieren",
  more: "Ältere zeigen",
  cutOff: "Es gibt ältere Ereignisse, die hier nicht stehen.",
  empty: "Noch nichts",
  emptyAdvice: "Jedes Entsperren und jedes Lesen erscheint hier.",
  thisDevice: "dieser Browser",
  otherDevice: "anderes Gerät",
  unknownDevice: "anderes Gerät, oder dieser Browser hat es vergessen",
  reported: (count: number, all: number) => `gemeldet von ${count} der ${all} Verwahrer`,
  verified: "Diese Liste ist echt",
  partly: "Nicht alles hier ist geprüft",
  signed: (count: number, all: number) =>
    count < all
      ? `${count} Ihrer ${all} Verwahrer ${count === 1 ? "bestätigt" : "bestätigen"} diese Liste.`
      : "Alle Ihre Verwahrer bestätigen diese Liste.",
  signedByService: (count: number, all: number) =>
    count < all
      ? "Der Dienst, der Ihren Schlüssel hütet, hat nicht die ganze Liste bestätigt."
      : "Der Dienst, der Ihren Schlüssel hütet, bestätigt diese Liste.",
  vaultSigned: "Ihr Tresor bestätigt seinen Teil.",
  onlyVaultSigned: "Ihr Tresor bestätigt diese Liste.",
  sheetsUnsigned: "Die Verwendung eines Blattes kann hier fehlen. Melden Sie sich neu an, oder versuchen Sie es später.",
  vaultUnsigned: "Die Angaben Ihres Tresors konnte dieses Gerät nicht prüfen.",
  silent: (names: string) => `Von ${names} kam keine Antwort. Dieser Teil fehlt vorerst.`,
  faulty: (names: string) => `Die Liste von ${names} ist fehlerhaft und fehlt hier.`,
};

export const activityEntries: typeof english.activityEntries = {
  unknownItem: "einen gelöschten Eintrag",
  unknownOther: "einem entfernten Kontakt",
  readFrom: (item, owner) =>
    item ? (
      <>
        Sie haben „{item}“ gelesen, geteilt von {owner}
      </>
    ) : (
      <>Sie haben etwas gelesen, das {owner} mit Ihnen geteilt hat</>
    ),
  sentences: {
    "key.enrolled": "Ihr Schlüssel wurde unter einem Geheimnis verwahrt",
    "key.storedAgain": "Ihr Schlüssel wurde neu verwahrt, zur Erneuerung oder für ein neues Geheimnis",
    "key.attempt": "Ein Geheimnis wurde erfolglos versucht",
    "key.checked": "Ihr Geheimnis wurde geprüft, gleich nach dem Verwahren Ihres Schlüssels",
    "key.recovered": "Mit Ihrem Geheimnis entsperrt",
    "service.enrolled": "Ihr Schlüssel wurde beim Dienst hinterlegt",
    "service.attempt": "Ihr Schlüssel wurde beim Dienst abgeholt, ohne Bestätigung",
    "service.recovered": "Ihr Schlüssel wurde beim Dienst abgeholt",
    "key.deleted": "Ihr Schlüssel wurde gelöscht",
    "key.seenByOperator": "Ein Verwahrer hat seine Daten über Sie angesehen. Ihren Schlüssel kann er nicht lesen",
    "key.destroyedByOperator": "Ein Verwahrer hat seinen Teil Ihres Schlüssels vernichtet",
    "key.restored": "Ein Verwahrer hat eine Sicherung eingespielt",
    "vault.put": (item) => <>Sie haben {item} gespeichert</>,
    newVersion: (item) => <>Sie haben {item} in neuer Version gespeichert</>,
    "vault.removed": "Sie haben einen Eintrag oder eine alte Version gelöscht",
    "vault.granted": (item, other) => (
      <>
        Sie haben {item} mit {other} geteilt
      </>
    ),
    "vault.withdrawn": (item, other) => (
      <>
        Sie teilen {item} nicht mehr mit {other}
      </>
    ),
    "vault.read": (item, other) => (
      <>
        Gelesen von {other}: {item}
      </>
    ),
    "vault.readByMe": "Sie haben etwas gelesen, das mit Ihnen geteilt wurde",
    "vault.created": "Ihr Tresor wurde angelegt",
    "vault.keysChanged": "Ihr Tresor bekam neue Schlüssel",
    "vault.passkey": (name) => <>Ein Passkey wurde hinzugefügt oder umbenannt: {name}</>,
    "sheet.made": (_, sheet) => <>Erstellt: {sheet}</>,
    "sheet.claimed": (_, sheet) => <>Jemand hat die Wartezeit von {sheet} gestartet</>,
    "sheet.openedByToken": (_, sheet) => <>Jemand hat Ihren Schlüssel mit {sheet} geholt</>,
    "sheet.openedByLogin": (_, sheet) => <>Mit Ihrer Anmeldung und {sheet} entsperrt</>,
    "sheet.stopped": (_, sheet) => <>Gestoppt: {sheet}</>,
    "sheet.resumed": (_, sheet) => <>Wieder freigegeben: {sheet}</>,
    "sheet.deleted": (_, sheet) => <>Gelöscht: {sheet}</>,
    "sheet.destroyedByOperator": (_, sheet) => <>Ein Verwahrer hat seinen Teil von {sheet} vernichtet</>,
    "sheet.opened": (_, sheet) => <>Ihr Tresor wurde mit {sheet} geöffnet</>,
    "sheet.read": (item, sheet) => (
      <>
        Gelesen mit {sheet}: {item}
      </>
    ),
    "vault.deleted": "Ihr Tresor wurde gelöscht",
    "vault.resetAsked": "Jemand wollte Ihren Tresor zurücksetzen",
    "vault.resetCancelled": "Das Zurücksetzen wurde abgebrochen",
    "vault.setAside": "Ihr Tresor wurde zurückgesetzt und beiseitegelegt",
    "vault.restored": "Ihr Tresor wurde zurückgeholt",
    "operator.suspended": "Der Betreiber hat Ihren Zugang gesperrt",
    "operator.resumed": "Der Betreiber hat Ihren Zugang wieder freigegeben",
    "operator.shown": "Der Betreiber hat Größe und Zustand Ihres Tresors abgefragt, ohne Ihre Einträge zu sehen",
    "operator.destroyed": "Der Betreiber hat Ihren Tresor gelöscht",
  },
};
