import type { ReactNode } from "react";
import type * as english from "../en/passkeys.js";

export const passkeys: typeof english.passkeys = {
  title: "Passkeys",
  enough: {
    custodians: "Wer einen Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es weder Verwahrer noch Geheimnis.",
    own: "Wer einen Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es keine Schlüsseldatei.",
  },
  add: "Passkey hinzufügen",
  addWhy: "Mit einer Berührung, Ihrem Gesicht oder der PIN Ihres Geräts entsperren.",
  cannotAdd: "Dieser Browser kennt keine Passkeys.",
  forgot: "Ich habe mein Geheimnis vergessen",
  lostFile: "Ich habe meine Schlüsseldatei verloren",
  lostFileWhy: "Holen Sie sich mit Ihrem Passkey einen neuen Schlüssel.",
  forgotWhy: "Wählen Sie mit Passkey oder Ersatzschlüssel ein neues.",
  added: (date: string) => `Hinzugefügt am ${date}`,
  renameOne: (name: string) => `${name} umbenennen`,
  renameTitle: "Passkey umbenennen",
  rename: "Umbenennen",
  removeOne: (name: string) => `${name} entfernen`,
  removeTitle: (name: ReactNode) => <>{name} entfernen?</>,
  removeEffect: "Die App entsperrt dann nicht mehr mit diesem Passkey. Löschen Sie ihn auch auf dem Gerät, das ihn hat.",
  noRevoking: "Wer ihn benutzt hat, kann eine Kopie Ihres Schlüssels haben. Nur „Mein Gerät wurde gestohlen“ macht sie wertlos.",
  remove: "Entfernen",
  cancel: "Abbrechen",
  removed: "Der Passkey ist entfernt",
};

export const addPasskey: typeof english.addPasskey = {
  title: "Passkey hinzufügen",
  never: "Ihre Anmeldung öffnet Ihren Tresor. Ein Passkey brächte also nichts.",
  custodians: {
    enough: "Wer den Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es weder Verwahrer noch Geheimnis.",
    keep: "Behalten Sie Ihr Geheimnis. Damit kommen Sie hinein, wenn der Passkey weg ist.",
  },
  own: {
    enough: "Wer den Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es keine Schlüsseldatei.",
    keep: "Behalten Sie Ihre Schlüsseldatei. Damit kommen Sie hinein, wenn der Passkey weg ist.",
  },
  noRevoking: "Das Entfernen eines Passkeys holt keine Kopie Ihres Schlüssels zurück. Das tut nur „Mein Gerät wurde gestohlen“.",
  twice: "Ihr Gerät fragt Sie zweimal.",
  add: "Passkey erstellen",
  again: "Den neuen Passkey verwenden",
  added: "Ihr Passkey ist bereit",
};

export const passkeyName: typeof english.passkeyName = {
  label: "Name des Passkeys",
  hint: "Etwa „Mein Handy“. Der Dienst kann diesen Namen lesen.",
};

export const proveKey: typeof english.proveKey = {
  secret: "Geben Sie zuerst Ihr Geheimnis ein. Sie brauchen es, wenn der Passkey weg ist.",
  file: "Wählen Sie zuerst Ihre Schlüsseldatei. Sie brauchen sie, wenn der Passkey weg ist.",
  next: "Weiter",
};

export const confirmWithPasskey: typeof english.confirmWithPasskey = {
  show: "Zeigen Sie zuerst, dass Sie Ihren Passkey oder Ihre Schlüsseldatei haben.",
  passkey: "Passkey verwenden",
  file: "Schlüsseldatei wählen",
};

export const practice: typeof english.practice = {
  practise: "Geheimnis üben",
  practiseWhy: "Sie brauchen es, wenn Ihr Passkey weg ist.",
  check: "Geheimnis prüfen",
  right: "Das ist Ihr Geheimnis",
  forgot: "Ich habe mein Geheimnis vergessen",
  choose: "Wählen Sie ein neues Geheimnis",
  chooseWhy: "Ihr Schlüssel und Ihre Ablage bleiben, wie sie sind.",
  passkeyAtEnd: "Am Ende fragt Ihr Gerät nach Ihrem Passkey.",
  spareInstead: "Ersatzschlüssel verwenden",
  kept: "Ihr neues Geheimnis ist gespeichert",
  noPasskey:
    "Sie haben keinen Passkey. Wählen Sie also Ihren Ersatzschlüssel. Haben Sie keinen, exportieren Sie Ihre Ablage unter „Schutz“, bevor Sie sperren.",
};
