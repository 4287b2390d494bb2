import type * as english from "../en/stay-unlocked.js";

export const stay: typeof english.stay = {
  title: "Dieser Tab",
  choice: "In diesem Tab entsperrt bleiben",
  why:
    "Beim Neuladen bleibt Ihr Tresor offen. Nach 15 Minuten ohne Eingabe wird er gesperrt. " +
    "Drücken Sie „Sperren“, bevor Sie dieses Gerät weitergeben: Den Tab zu schließen genügt nicht immer.",
  offer: "Beim Neuladen dieses Tabs entsperrt bleiben?",
  offerWhy: "Nach 15 Minuten ohne Eingabe wird Ihr Tresor weiterhin gesperrt. Wählen Sie das nur auf einem eigenen Gerät.",
  accept: "Entsperrt bleiben",
  decline: "Weiter fragen",
  isOn: "Dieser Tab bleibt entsperrt. Sie können das unter Schutz ändern.",
};
