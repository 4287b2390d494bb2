import type * as english from "../en/preview.js";

export const preview: typeof english.preview = {
  none: "Diese Art von Datei lässt sich hier nicht zeigen. Laden Sie sie herunter, um sie zu öffnen.",
  noneOf: (format) => `${format}-Dateien lassen sich hier nicht zeigen. Laden Sie die Datei herunter, um sie zu öffnen.`,
  tooLarge: "Das ist zu groß für eine Vorschau. Laden Sie es herunter, um es zu öffnen.",
  empty: "Der Inhalt ist leer.",
  broken: "Dieses Bild lässt sich nicht zeigen. Laden Sie es herunter, um es zu öffnen.",
  brokenPdf:
    "Dieses PDF lässt sich nicht zeigen. Vielleicht ist es beschädigt. Laden Sie es herunter und versuchen Sie ein anderes Programm.",
  protectedPdf: "Dieses PDF hat ein eigenes Passwort. Laden Sie es herunter, um es zu öffnen.",
  noViewer:
    "Die Anzeige für PDFs ließ sich nicht laden. Prüfen Sie Ihre Verbindung und laden Sie die Seite neu, oder laden Sie die Datei herunter.",
  noSandbox: "Die Erweiterung für Firefox kann PDFs nicht sicher anzeigen. Laden Sie die Datei herunter, um sie zu öffnen.",
  brokenPage: "Diese Seite lässt sich nicht zeigen. Laden Sie die Datei herunter, um sie zu sehen.",
  noText: "Diese Seite hat keinen Text, der sich vorlesen lässt. Vielleicht ist sie ein Scan.",
  unread: "Scrollen Sie zu dieser Seite, um ihren Text zu laden.",
  page: (number) => `Seite ${number}`,
  pages: (count) => (count === 1 ? "1 Seite" : `${count} Seiten`),
  firstPages: (shown, all) => `Die ersten ${shown} von ${all} Seiten`,
  zoomIn: "Vergrößern",
  zoomOut: "Verkleinern",
  notUtf8:
    "Dieser Text ist nicht als UTF-8 gespeichert, daher könnten seine Buchstaben hier falsch aussehen. Laden Sie ihn herunter, um ihn zu öffnen.",
  enlarge: "Bild vergrößern",
  copy: "Kopieren",
  copied: "Kopiert",
  notCopied: "Dieser Browser lässt die App nicht kopieren. Markieren Sie den Text und kopieren Sie ihn selbst.",
};
