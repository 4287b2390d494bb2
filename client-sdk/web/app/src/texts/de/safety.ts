import type * as english from "../en/safety.js";

export const safety: typeof english.safety = {
  label: "Erinnerung",
  chores: "Ihre Checkliste",
  hide: "Ausblenden",
  done: "Erledigt:",
  open: "Offen:",
  onlySpareKey: "Ihr Ersatzschlüssel braucht Ihre Anmeldung, und ungenutzte Konten werden oft gelöscht.",
  steps: {
    contacts: {
      title: "Bestätigen Sie Ihre Kontakte, um wieder zu teilen",
      action: "Neue Links austauschen",
      afterNewKey: "Bestätigen Sie jeden Kontakt neu, und senden Sie ihm Ihren neuen Link. Bis dahin können Sie nichts mit ihm teilen.",
    },
    shares: {
      title: "Ihr neuer Schlüssel hat Ihre Freigaben beendet",
      action: "Freigaben erneuern",
      afterNewKey: "Alle Freigaben sind beendet. Teilen Sie erneut, was andere weiter lesen sollen.",
    },
    sheet: {
      title: "Was, wenn Sie sich aussperren?",
      why: "Mit einer gedruckten Seite kommen Sie wieder hinein, oder Ihre Familie, falls Ihnen etwas zustößt.",
      action: "Wiederher\u00adstellungs\u00adblatt drucken",
      afterNewKey: "Damit kommen Sie wieder hinein. Blätter von früher gelten nicht mehr.",
    },
    passkey: {
      title: "Öffnen Sie mit einer Berührung",
      why: "Ein Passkey öffnet Ihren Tresor mit Ihrem Fingerabdruck, Ihrem Gesicht oder Ihrer Bildschirmsperre.",
      action: "Passkey einrichten",
      afterNewKey: "Passkeys von früher gelten nicht mehr. Löschen Sie sie auf Ihren Geräten.",
    },
    address: {
      title: "Erfahren Sie es, wenn jemand hineinwill",
      action: "Warnungen per E-Mail erhalten",
      afterNewKey: "Wer Ihren Schlüssel hütet, kann Sie noch nicht warnen, denn dort fehlt Ihre E-Mail-Adresse.",
    },
  },
};
