import type * as english from "../en/extension.js";

export const extension: typeof english.extension = {
  title: "Browser-Erweiterung",
  why:
    "Wer in diese Website einbricht, könnte die App ändern und Ihren Schlüssel nehmen. " +
    "Mit der Erweiterung läuft die App von Ihrem eigenen Computer.",
  notOnPhones: "Installieren Sie sie auf jedem Computer, den Sie verwenden. Für Telefone gibt es sie nicht.",
  get: (browsers) => `Für ${browsers} holen`,
  inside:
    "Sie verwenden die Erweiterung. Diese App läuft von Ihrem eigenen Computer und lädt keinen Code von der Website. " +
    "Sie vertrauen stattdessen ihrem Herausgeber.",
  button:
    "Öffnen Sie die App immer mit dem Knopf der Erweiterung in der Symbolleiste Ihres Browsers. " +
    "So wissen Sie sicher, dass Sie in der Erweiterung sind.",
  earlier: "Wenn Sie früher die Website verwendet haben, hat sie Ihren Schlüssel gesehen.",
  newKey: "Neuen Schlüssel holen",
  replacement: {
    title: "Neuen Schlüssel holen",
    lead: "Die Website könnte Ihren Schlüssel gesehen haben. Ersetzen Sie ihn hier, und verwenden Sie danach nur die Erweiterung.",
    done: "Sie haben einen neuen Schlüssel",
    left: "Der frühere gilt nicht mehr. Was die Website gesehen hat, lässt sich nicht zurückholen.",
  },
  newPasskey: "Fügen Sie einen Passkey für die Erweiterung hinzu",
  newPasskeyWhy:
    "Sie haben diesen Passkey auf der Website erstellt. Sie kann also auch danach fragen. " +
    "Fügen Sie hier einen neuen hinzu, und entfernen Sie dann den früheren, wenn Ihr Telefon ihn nicht braucht.",
  addPasskey: "Jetzt hinzufügen",
  passkeyOfExtension: "Funktioniert nur in der Erweiterung",
  passkeyOfHost: "Auf der Website erstellt, die auch danach fragen kann",
  onSheet:
    "Am sichersten: Installieren Sie am Computer zuerst diese Browser-Erweiterung, " +
    "und geben Sie den Code dort ein. Sonst sieht ihn die Website.",
};
