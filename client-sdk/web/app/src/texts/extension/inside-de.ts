import type * as english from "./inside-en.js";

export const extension: typeof english.extension = {
  title: "Browser-Erweiterung",
  why: "Mit der Erweiterung läuft diese App von Ihrem eigenen Computer. Wer in diese Website einbricht, bekommt dann Ihren Schlüssel nicht.",
  notOnPhones: "Installieren Sie sie auf jedem Computer, den Sie verwenden. Für Telefone gibt es sie nicht.",
  get: (browsers) => `Für ${browsers} holen`,
  inside: "Sie verwenden die Erweiterung. Diese App läuft von Ihrem eigenen Computer und lädt keinen Code von der Website.",
  button: "Um sicherzugehen, öffnen Sie die App mit dem Knopf der Erweiterung in der Symbolleiste Ihres Browsers.",
  earlier: "Wenn Sie früher die Website verwendet haben, hat sie Ihren Schlüssel gesehen.",
  newKey: "Neuen Schlüssel holen",
  newPasskey: "Fügen Sie einen Passkey für die Erweiterung hinzu",
  newPasskeyWhy:
    "Sie haben diesen Passkey auf der Website erstellt. Sie kann also auch danach fragen. " +
    "Fügen Sie hier einen neuen hinzu, und entfernen Sie dann den früheren.",
  addPasskey: "Jetzt hinzufügen",
  passkeyOfExtension: "Funktioniert nur in der Erweiterung",
  passkeyOfHost: "Auf der Website erstellt, die auch danach fragen kann",
  onSheet:
    "Installieren Sie an einem Computer zuerst die Browser-Erweiterung der App. Wer in die Website einbricht, sieht den Code dann nicht.",
};
