import type * as english from "../en/safety.js";

export const safety: typeof english.safety = {
  label: "Wie sicher Sie sind",
  allDone: "Sie haben gut vorgesorgt",
  chores: "Ihre Checkliste",
  hide: "Ausblenden",
  done: "Erledigt:",
  open: "Offen:",
  steps: {
    contacts: {
      name: "Kontakte",
      title: "Bestätigen Sie Ihre Kontakte",
      why: "Sie haben einen neuen Schlüssel. Tauschen Sie mit jedem Kontakt Links aus, damit Sie wieder teilen können.",
      action: "Neue Links austauschen",
      afterNewKey: "Bestätigen Sie jeden Kontakt neu, und senden Sie ihm Ihren neuen Link. Bis dahin können Sie nichts mit ihm teilen.",
    },
    shares: {
      name: "Freigaben",
      title: "Ihre Freigaben sind beendet",
      why: "Ihr neuer Schlüssel hat sie beendet. Teilen Sie erneut, was andere weiter lesen sollen.",
      action: "Freigaben erneuern",
      afterNewKey: "Alle Freigaben sind beendet. Teilen Sie erneut, was andere weiter lesen sollen.",
    },
    sheet: {
      name: "Blatt",
      title: "Was, wenn Sie eines Tages nicht hineinkommen?",
      why: "Mit einer gedruckten Seite kommen Sie wieder hinein, oder Ihre Familie, falls Ihnen etwas zustößt.",
      action: "Wiederher\u00adstellungs\u00adblatt drucken",
      afterNewKey: "Damit kommen Sie wieder hinein. Blätter von früher gelten nicht mehr.",
    },
    passkey: {
      name: "Passkey",
      title: "Öffnen Sie mit einer Berührung",
      why: "Ein Passkey öffnet Ihren Tresor mit Ihrem Fingerabdruck, Ihrem Gesicht oder Ihrer Bildschirmsperre.",
      action: "Passkey einrichten",
      afterNewKey: "Passkeys von früher gelten nicht mehr. Löschen Sie sie auf Ihren Geräten.",
    },
    address: {
      name: "Warnungen",
      title: "Erfahren Sie es, wenn jemand hineinwill",
      why: "Geben Sie eine E-Mail-Adresse an. Dann werden Sie gewarnt, solange Sie noch handeln können.",
      action: "Warnungen per E-Mail erhalten",
      afterNewKey: "Wer Ihren Schlüssel hütet, kann Sie noch nicht warnen, denn dort fehlt Ihre E-Mail-Adresse.",
    },
  },
};
