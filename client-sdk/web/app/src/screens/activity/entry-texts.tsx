import type { ReactNode } from "react";
import type { EntryKind } from "../../engine/activity/entries.js";
import { texts } from "../../page/language.js";

type Sentence = string | ((thing: ReactNode, other: ReactNode) => ReactNode);

interface EntryTexts {
  readonly sentences: Record<EntryKind | "newVersion", Sentence>;
  readonly unknownThing: string;
  readonly unknownOther: string;
}

export const useEntryTexts = texts<EntryTexts>({
  en: {
    unknownThing: "an item that is gone",
    unknownOther: "a former contact",
    sentences: {
      "key.enrolled": "Your key was stored under a secret",
      "key.attempt": "A secret was tried without success",
      "key.recovered": "Unlocked with your secret",
      "service.enrolled": "Your key was stored with the service",
      "service.attempt": "Your key was fetched from the service, without a confirmation",
      "service.recovered": "Your key was fetched from the service",
      "key.deleted": "Your key was deleted",
      "key.seenByOperator": "A custodian looked at its data about you. It cannot read your key",
      "key.destroyedByOperator": "A custodian destroyed its part of your key",
      "key.restored": "A custodian went back to a backup",
      "vault.put": (thing) => <>You stored {thing}</>,
      newVersion: (thing) => <>You stored a new version of {thing}</>,
      "vault.removed": "You deleted an item or an old version",
      "vault.granted": (thing, other) => (
        <>
          You shared {thing} with {other}
        </>
      ),
      "vault.withdrawn": (thing, other) => (
        <>
          You stopped sharing {thing} with {other}
        </>
      ),
      "vault.read": (thing, other) => (
        <>
          Read by {other}: {thing}
        </>
      ),
      "vault.readByMe": "You read something that was shared with you",
      "vault.keysChanged": "Your vault got new keys",
      "vault.passkey": (name) => <>A passkey was added or renamed: {name}</>,
      "vault.deleted": "Your vault was deleted",
      "vault.resetAsked": "Somebody asked to reset your vault",
      "vault.resetCancelled": "The reset was cancelled",
      "vault.setAside": "A reset set your vault aside",
      "vault.restored": "Your vault was brought back",
    },
  },
  de: {
    unknownThing: "einen gelöschten Eintrag",
    unknownOther: "einem früheren Kontakt",
    sentences: {
      "key.enrolled": "Ihr Schlüssel wurde unter einem Geheimnis verwahrt",
      "key.attempt": "Ein Geheimnis wurde erfolglos versucht",
      "key.recovered": "Mit Ihrem Geheimnis entsperrt",
      "service.enrolled": "Ihr Schlüssel wurde beim Dienst hinterlegt",
      "service.attempt": "Ihr Schlüssel wurde beim Dienst abgeholt, ohne Bestätigung",
      "service.recovered": "Ihr Schlüssel wurde beim Dienst abgeholt",
      "key.deleted": "Ihr Schlüssel wurde gelöscht",
      "key.seenByOperator": "Ein Verwahrer hat seine Daten über Sie angesehen. Ihren Schlüssel kann er nicht lesen",
      "key.destroyedByOperator": "Ein Verwahrer hat seinen Teil Ihres Schlüssels vernichtet",
      "key.restored": "Ein Verwahrer hat eine Sicherung eingespielt",
      "vault.put": (thing) => <>Sie haben {thing} gespeichert</>,
      newVersion: (thing) => <>Sie haben {thing} in neuer Version gespeichert</>,
      "vault.removed": "Sie haben einen Eintrag oder eine alte Version gelöscht",
      "vault.granted": (thing, other) => (
        <>
          Sie haben {thing} mit {other} geteilt
        </>
      ),
      "vault.withdrawn": (thing, other) => (
        <>
          Sie teilen {thing} nicht mehr mit {other}
        </>
      ),
      "vault.read": (thing, other) => (
        <>
          Gelesen von {other}: {thing}
        </>
      ),
      "vault.readByMe": "Sie haben etwas gelesen, das mit Ihnen geteilt wurde",
      "vault.keysChanged": "Ihr Tresor bekam neue Schlüssel",
      "vault.passkey": (name) => <>Ein Passkey wurde hinzugefügt oder umbenannt: {name}</>,
      "vault.deleted": "Ihr Tresor wurde gelöscht",
      "vault.resetAsked": "Jemand wollte Ihren Tresor zurücksetzen",
      "vault.resetCancelled": "Das Zurücksetzen wurde abgebrochen",
      "vault.setAside": "Ihr Tresor wurde zurückgesetzt und beiseitegelegt",
      "vault.restored": "Ihr Tresor wurde zurückgeholt",
    },
  },
});
