import type { VaultContact } from "@custodian/client/vault";
import { Pencil, ShieldAlert, Trash2, User, UserPlus, Users } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Contact } from "../../engine/sharing/naming.js";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { go, useRoute } from "../../page/route.js";
import { useQuery } from "../../page/work.js";
import { Button, IconButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Row, Rows, Screen } from "../../ui/screen.js";
import "./contacts.css";
import { AddDialog, ConfirmDialog, RemoveDialog, RenameDialog } from "./dialogs.js";
import { MustAddYou, MyLink } from "./my-link.js";

const useTexts = texts({
  en: {
    title: "Contacts",
    lead: "Two people can share once each has added the other's link.",
    add: "Add a contact",
    none: "No contacts yet",
    begin: "Ask somebody for their link and add it here. Then give them yours. A business that sends you a request needs no link.",
    doubt: "Confirm your contacts anew",
    doubtWhy:
      "Your keys were replaced, and whoever had the former ones could have changed this list. You can share nothing with a marked contact until you add their link again. A business is confirmed when you answer its next request.",
    unconfirmed: "Not confirmed",
    confirm: "Confirm",
    confirmOne: (name: string) => `Confirm ${name}`,
    rename: (name: string) => `Rename ${name}`,
    remove: (name: string) => `Remove ${name}`,
  },
  de: {
    title: "Kontakte",
    lead: "Zwei Personen können teilen, sobald jede den Link der anderen hinzugefügt hat.",
    add: "Kontakt hinzufügen",
    none: "Noch keine Kontakte",
    begin:
      "Bitten Sie jemanden um seinen Link und fügen Sie ihn hier hinzu. Geben Sie dann Ihren weiter. Ein Unternehmen, das Ihnen eine Anfrage sendet, braucht keinen Link.",
    doubt: "Bestätigen Sie Ihre Kontakte neu",
    doubtWhy:
      "Ihre Schlüssel wurden ersetzt, und wer die früheren hatte, könnte diese Liste geändert haben. Mit markierten Kontakten können Sie erst wieder teilen, wenn Sie ihren Link erneut hinzufügen. Ein Unternehmen bestätigen Sie mit der Antwort auf seine nächste Anfrage.",
    unconfirmed: "Nicht bestätigt",
    confirm: "Bestätigen",
    confirmOne: (name: string) => `${name} bestätigen`,
    rename: (name: string) => `${name} umbenennen`,
    remove: (name: string) => `${name} entfernen`,
  },
});

const DIALOGS = { confirm: ConfirmDialog, rename: RenameDialog, remove: RemoveDialog };

/** `#/contacts/add/<invitation>` only fills in the dialog. Anybody can send such a link, so it adds nobody by itself. */
export function Contacts(): ReactNode {
  const t = useTexts();
  const [, action, ...rest] = useRoute();
  const opened = rest.join("/");
  const contacts = useQuery(() => engine().contacts.list());
  const [added, setAdded] = useState<VaultContact>();
  const newcomer = contacts.data?.find(({ issuer, subject }) => issuer === added?.issuer && subject === added.subject);
  return (
    <Screen
      title={t.title}
      lead={t.lead}
      actions={
        <Button look="primary" icon={UserPlus} onPress={() => go("/contacts/add", { replace: true })}>
          {t.add}
        </Button>
      }
    >
      {newcomer && <MustAddYou contact={newcomer} />}
      <Loaded query={contacts}>{(all) => <List contacts={all} />}</Loaded>
      <MyLink />
      {action === "add" && <AddDialog key={opened} opened={opened} onAdded={setAdded} onClose={() => go("/contacts", { replace: true })} />}
    </Screen>
  );
}

function List({ contacts }: { contacts: readonly Contact[] }): ReactNode {
  const t = useTexts();
  const [asked, setAsked] = useState<{ dialog: keyof typeof DIALOGS; contact: Contact }>();
  const Asked = asked && DIALOGS[asked.dialog];
  return (
    <>
      {contacts.some(({ isConfirmed }) => !isConfirmed) && (
        <Notice tone="warning" title={t.doubt}>
          {t.doubtWhy}
        </Notice>
      )}
      {contacts.length === 0 ? (
        <Empty icon={Users} title={t.none}>
          {t.begin}
        </Empty>
      ) : (
        <Rows>
          {contacts.map((contact) => (
            <ContactRow key={`${contact.issuer} ${contact.subject}`} contact={contact} onAsk={(dialog) => setAsked({ dialog, contact })} />
          ))}
        </Rows>
      )}
      {Asked && <Asked contact={asked.contact} onClose={() => setAsked(undefined)} />}
    </>
  );
}

function ContactRow({ contact, onAsk }: { contact: Contact; onAsk: (dialog: keyof typeof DIALOGS) => void }): ReactNode {
  const t = useTexts();
  const { name, isConfirmed } = contact;
  return (
    <Row
      icon={isConfirmed ? User : ShieldAlert}
      tone={isConfirmed ? undefined : "warning"}
      title={<bdi>{name}</bdi>}
      detail={!isConfirmed && t.unconfirmed}
    >
      <div className="contact-actions">
        {!isConfirmed && (
          <Button aria-label={t.confirmOne(name)} onPress={() => onAsk("confirm")}>
            {t.confirm}
          </Button>
        )}
        <IconButton icon={Pencil} label={t.rename(name)} onPress={() => onAsk("rename")} />
        <IconButton icon={Trash2} label={t.remove(name)} onPress={() => onAsk("remove")} />
      </div>
    </Row>
  );
}
