import type * as english from "../en/secret.js";

export const earlierStarts: typeof english.earlierStarts = {
  earlier: "Hatten Sie schon einen Neubeginn?",
  advice: "Dann wählen Sie diese Nummer und entsperren mit ihrem Geheimnis. Wählen Sie nur eine, die Sie selbst notiert haben.",
  name: (number: number, date: string | undefined) => `Neubeginn ${number}${date ? ` vom ${date}` : ""}`,
};

export const changeSecret: typeof english.changeSecret = {
  first: "Geben Sie zuerst Ihr jetziges Geheimnis ein.",
  next: "Weiter",
  change: "Geheimnis ändern",
  same: "Das ist Ihr jetziges Geheimnis. Wählen Sie ein anderes.",
  keepBoth: "Behalten Sie vorerst beide Geheimnisse",
  either: "Wurde die Änderung mittendrin unterbrochen, kann jedes der beiden das richtige sein. Versuchen Sie zuerst das neue.",
  notStored: "Ihr neues Geheimnis wurde nicht gespeichert",
  usePresent: "Verwenden Sie weiter Ihr jetziges Geheimnis.",
  unchecked:
    "Ihr neues Geheimnis ist gespeichert, aber nicht alle Verwahrer haben es bestätigt. Wenn Sie mit dem neuen entsperren, wird die Änderung abgeschlossen.",
  changed: "Ihr Geheimnis ist geändert",
  everywhere: "Verwenden Sie ab jetzt das neue, auf all Ihren Geräten. Das frühere gilt nicht mehr.",
  done: "Fertig",
};
