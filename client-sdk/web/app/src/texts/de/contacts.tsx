import type { ReactNode } from "react";
import type * as english from "../en/contacts.js";

export const contacts: typeof english.contacts = {
  title: "Kontakte",
  lead: "Zwei Personen können teilen, sobald jede die andere hinzugefügt hat.",
  add: "Kontakt hinzufügen",
  none: "Noch keine Kontakte",
  begin:
    "Senden Sie jemandem Ihren Link, oder öffnen Sie seinen. Ein Link genügt. Ein Unternehmen, das Ihnen eine Anfrage sendet, braucht keinen Link.",
  doubt: "Bestätigen Sie Ihre Kontakte neu",
  doubtWhy:
    "Ihre Schlüssel wurden ersetzt, und wer die früheren hatte, könnte diese Liste geändert haben. Mit unbestätigten Kontakten können Sie erst wieder teilen, wenn Sie ihren Link erneut hinzufügen. Ein Unternehmen bestätigen Sie mit der Antwort auf seine nächste Anfrage.",
  unconfirmed: "Nicht bestätigt",
  confirm: "Bestätigen",
  hasAdded: "Die Person hat mich hinzugefügt",
  confirmOne: (name: string) => `${name} bestätigen`,
  rename: (name: string) => `${name} umbenennen`,
  remove: (name: string) => `${name} entfernen`,
};

export const myLink: typeof english.myLink = {
  link: "Ihr Link",
  code: "Ihr Link als QR-Code",
  how: "Lassen Sie die andere Person diesen Code mit der Handykamera scannen, oder senden Sie ihr den Link. Er gibt niemandem Zugriff auf Ihre Ablage.",
  copy: "Meinen Link kopieren",
  copied: "Link kopiert",
  byHand: "Dieser Browser lässt die App nicht kopieren. Markieren Sie den Link und kopieren Sie ihn selbst.",
  mustAdd: (name: ReactNode) => <>{name} muss auch Sie hinzufügen</>,
  tellNumber: "Nennen Sie der Person diese Zahl. Sie gibt sie unter „Kontakte“ bei „Kontakt hinzufügen“ ein.",
  orLink: "Nimmt ihre App keine Zahl an, senden Sie ihr Ihren Link.",
  untilThen: "Bis dahin sieht die Person nichts, was Sie teilen. Senden Sie ihr Ihren Link, falls noch nicht geschehen.",
};

export const contactDialogs: typeof english.contactDialogs = {
  addTitle: "Kontakt hinzufügen",
  add: "Hinzufügen",
  added: "Kontakt hinzugefügt",
  link: "Link oder Zahl der Person",
  linkHint:
    "Fügen Sie ihren Link ein. Hat sie Ihren geöffnet, tippen Sie die Zahl ein, die ihre App zeigt. Nehmen Sie beides nur von der Person selbst.",
  opened:
    "Sie haben einen Kontaktlink geöffnet. Der Link sagt nicht, wem er gehört. Fahren Sie nur fort, wenn Sie wissen, von wem Sie ihn haben.",
  name: "Name",
  nameHint: "Die Person sieht diesen Namen, wenn Sie etwas mit ihr teilen.",
  confirmTitle: (name: ReactNode) => <>{name} bestätigen</>,
  confirmHow:
    "Bitten Sie die Person erneut um ihren Link, persönlich oder am Telefon. Nehmen Sie ihn aus keiner Nachricht, die ein Dieb geändert haben könnte.",
  confirm: "Bestätigen",
  confirmed: "Kontakt bestätigt",
  renameTitle: "Kontakt umbenennen",
  rename: "Umbenennen",
  removeTitle: (name: ReactNode) => <>{name} entfernen?</>,
  removeEffect:
    "Der Kontakt kann nichts mehr von Ihnen lesen, und Sie sehen seine Freigaben nicht mehr. Die App teilt ihm das nicht mit. Kopien, die er gemacht hat, bleiben bei ihm.",
  removeRecord:
    "„Geteilt“ und „Verlauf“ zeigen weiter, was er gelesen hat, aber nur unter dem Namen in der jeweiligen Einwilligung oder unter der Domain eines Unternehmens. Namen und Nachweise seiner Freigaben verschwinden, bis Sie ihn wieder hinzufügen.",
  remove: "Entfernen",
  removed: "Kontakt entfernt",
  noLink: "Das ist nicht genau ein vollständiger Kontaktlink. Kopieren Sie ihn noch einmal ganz.",
  noNumber: "Diese Zahl hat Ihnen niemand gesendet. Vergleichen Sie alle 8 Ziffern, oder bitten Sie die Person um ihren Link.",
  numberInDoubt: "Vielleicht verwendet jemand anderes diese Zahl. Bitten Sie die Person um ihren Link.",
  ownLink: "Das ist Ihr eigener Link. Senden Sie ihn der anderen Person, oder bitten Sie um ihren.",
  otherPerson:
    "Dieser Link gehört zu einem anderen Konto als dieser Kontakt. Stimmt der Link, entfernen Sie den Kontakt und fügen Sie die Person neu hinzu.",
  nameTaken: "Ein anderer Kontakt hat diesen Namen. Wählen Sie einen anderen, oder entfernen Sie erst jenen Kontakt.",
  knownAs: (name: string) => `Dieser Link gehört zu einem Kontakt, den Sie unter anderem Namen haben: ${name}`,
};
