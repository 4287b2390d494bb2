/** What only the person can do, before the walk and after it. */
import { FileLock, Fingerprint, Handshake, History, KeyRound, LogOut, MonitorSmartphone, Undo2, UserCheck } from "lucide-react";
import type { ReactNode } from "react";
import { useTopic } from "../../../page/engine.js";
import { useFormats } from "../../../page/formats.js";
import { texts } from "../../../page/language.js";
import { useSite } from "../../../page/site.js";
import { loginOf } from "../../../settings/settings.js";
import { Button, LinkButton } from "../../../ui/button.js";
import { Points } from "../../../ui/gate.js";
import { Notice } from "../../../ui/notice.js";
import { Task } from "../task.js";

const useTexts = texts({
  en: {
    title: "My device was stolen",
    lead: "A thief who can unlock your device may have your key. So you get a new one.",
    first: "First secure your sign-in",
    provider: (host: string, time: string) =>
      `At ${host}, change your password and sign out everywhere. The thief may stay signed in here for up to ${time} all the same, so come back at once.`,
    replaces: "You choose a new secret. Your things stay.",
    replacesKey: "Your things stay.",
    ends: "All sharing ends. You can share again afterwards.",
    resumes: "If it is interrupted, you can finish on any device.",
    next: "Continue",
    done: "The stolen key no longer works",
    left: "This cannot take back what the thief has read. A few things are left for you to do.",
    signOut: (host: string) => `If you have not yet: at ${host}, change your password and sign out everywhere.`,
    changes: "Look under Activity whether the thief has changed or added things.",
    contacts: "Confirm each contact anew, because the thief may have changed them. Until then you cannot share with them.",
    share: "Send your contacts your new link, and share again what they should still read.",
    devices: "On your other devices, unlock with the new secret. A spare key from before no longer works: download a new one.",
    passkeys: "Passkeys from before no longer work. Delete them on your devices, and add one anew under Protection.",
    files: "Your files were not encrypted anew. For a very important one: download it, delete it here, and add it again.",
    toContacts: "Go to Contacts",
  },
  de: {
    title: "Mein Gerät wurde gestohlen",
    lead: "Ein Dieb, der Ihr Gerät entsperren kann, hat vielleicht Ihren Schlüssel. Deshalb bekommen Sie einen neuen.",
    first: "Sichern Sie zuerst Ihre Anmeldung",
    provider: (host: string, time: string) =>
      `Ändern Sie bei ${host} Ihr Passwort und melden Sie sich überall ab. Der Dieb kann hier trotzdem noch bis zu ${time} angemeldet bleiben. Kommen Sie also gleich zurück.`,
    replaces: "Sie wählen ein neues Geheimnis. Ihre Ablage bleibt.",
    replacesKey: "Ihre Ablage bleibt.",
    ends: "Alle Freigaben enden. Danach können Sie wieder teilen.",
    resumes: "Nach einer Unterbrechung können Sie auf jedem Gerät weitermachen.",
    next: "Weiter",
    done: "Der gestohlene Schlüssel gilt nicht mehr",
    left: "Was der Dieb gelesen hat, lässt sich nicht zurückholen. Ein paar Dinge bleiben für Sie zu tun.",
    signOut: (host: string) => `Falls noch nicht geschehen: Ändern Sie bei ${host} Ihr Passwort und melden Sie sich überall ab.`,
    changes: "Sehen Sie unter „Verlauf“ nach, ob der Dieb Einträge geändert oder hinzugefügt hat.",
    contacts: "Bestätigen Sie jeden Kontakt neu, denn der Dieb könnte sie verändert haben. Bis dahin können Sie nichts mit ihnen teilen.",
    share: "Senden Sie Ihren Kontakten Ihren neuen Link, und teilen Sie erneut, was sie weiter lesen sollen.",
    devices:
      "Entsperren Sie Ihre anderen Geräte mit dem neuen Geheimnis. Ein alter Ersatzschlüssel gilt nicht mehr: Sichern Sie einen neuen.",
    passkeys: "Frühere Passkeys gelten nicht mehr. Löschen Sie sie auf Ihren Geräten, und fügen Sie unter „Schutz“ neu einen hinzu.",
    files: "Ihre Dateien wurden nicht neu verschlüsselt. Ist eine sehr wichtig: herunterladen, hier löschen und neu hinzufügen.",
    toContacts: "Zu den Kontakten",
  },
});

export function Beforehand({ onNext }: { onNext: () => void }): ReactNode {
  const t = useTexts();
  const { duration } = useFormats();
  const hasSecret = useTopic("level") === "custodians";
  const { issuer, lives } = loginOf(useSite().settings);
  return (
    <Task title={t.title} lead={t.lead}>
      <Notice tone="warning" title={t.first}>
        {t.provider(new URL(issuer).host, duration(1000 * Math.max(lives.custody, lives.vault)))}
      </Notice>
      <Points
        points={[
          [KeyRound, hasSecret ? t.replaces : t.replacesKey],
          [Handshake, t.ends],
          [Undo2, t.resumes],
        ]}
      />
      <Button look="primary" onPress={onNext}>
        {t.next}
      </Button>
    </Task>
  );
}

export function Afterwards(): ReactNode {
  const t = useTexts();
  const { issuer } = loginOf(useSite().settings);
  return (
    <Task title={t.done} lead={t.left}>
      <Points
        points={[
          [LogOut, t.signOut(new URL(issuer).host)],
          [History, t.changes],
          [UserCheck, t.contacts],
          [Handshake, t.share],
          [MonitorSmartphone, t.devices],
          [Fingerprint, t.passkeys],
          [FileLock, t.files],
        ]}
      />
      <LinkButton look="primary" href="#/contacts">
        {t.toContacts}
      </LinkButton>
    </Task>
  );
}
