import type * as english from "../en/key-only.js";

export const keepKey: typeof english.keepKey = {
  title: "Einen Schlüssel verwahren",
  lead: "Dieses Gerät verschlüsselt Ihren Schlüssel und verteilt, was ihn öffnet, auf mehrere Verwahrer. Keiner von ihnen kann ihn lesen.",
  secret: "Wählen Sie Ihr Geheimnis",
  why: "Mit Ihrer Anmeldung und diesem Geheimnis bekommen Sie den Schlüssel auf jedem Gerät zurück.",
  keep: "Schlüssel verwahren",
};

export const keyIsBack: typeof english.keyIsBack = {
  title: "Ihr Schlüssel ist da",
  lead: "Er kam gerade von den Verwahrern zurück, und sie hüten ihn weiter. Zeigen Sie die Datei niemandem.",
  download: "Schlüssel herunterladen",
  change: "Geheimnis ändern",
  lock: "Sperren",
};
