import type { VaultContact } from "@custodian/client/vault";
import { Pencil, ShieldAlert, Trash2, User, UserPlus, Users } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Contact } from "../../engine/sharing/naming.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { go, useRoute } from "../../page/route.js";
import { useAction, useQuery } from "../../page/work.js";
import { MustAddYou, MyLink } from "../../parts/sharing/my-link.js";
import { Button, IconButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { Loaded, ProblemNotice, QueryProblem } from "../../ui/problem-notice.js";
import { Empty, Row, Rows, Screen } from "../../ui/screen.js";
import "./contacts.css";
import { AddDialog, ConfirmDialog, RemoveDialog, RenameDialog } from "./dialogs.js";

const DIALOGS = { confirm: ConfirmDialog, rename: RenameDialog, remove: RemoveDialog };

/** `#/contacts/add/<invitation>` only fills in the dialog. Anybody can send such a link, so it adds nobody by itself. */
export function Contacts(): ReactNode {
  const t = useTexts().contacts;
  const [, action, ...rest] = useRoute();
  const opened = rest.join("/");
  const contacts = useQuery(() => engine().contacts.list());
  const standings = useQuery(() => engine().contacts.standings());
  const [added, setAdded] = useState<VaultContact>();
  const { run, problem } = useAction();
  const isNew = ({ issuer, subject }: VaultContact): boolean => issuer === added?.issuer && subject === added.subject;
  function forgetNumber(contact: VaultContact): void {
    setAdded(undefined);
    run(() => engine().contacts.forgetNumber(contact));
  }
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
      <ProblemNotice problem={problem} />
      <QueryProblem query={standings} />
      {[...(standings.data ?? [])]
        .filter(([, { contact, account, waiting }]) => account !== "gone" && (waiting !== undefined || isNew(contact)))
        .map(([account, standing]) => (
          <MustAddYou
            key={account}
            standing={standing}
            actions={<Button onPress={() => forgetNumber(standing.contact)}>{t.hasAdded}</Button>}
          />
        ))}
      <Loaded query={contacts}>{(all) => <List contacts={all} onAdded={setAdded} />}</Loaded>
      <MyLink />
      {action === "add" && <AddDialog key={opened} opened={opened} onAdded={setAdded} onClose={() => go("/contacts", { replace: true })} />}
    </Screen>
  );
}

function List({ contacts, onAdded }: { contacts: readonly Contact[]; onAdded: (contact: VaultContact) => void }): ReactNode {
  const t = useTexts().contacts;
  const [asked, setAsked] = useState<{ dialog: keyof typeof DIALOGS; contact: Contact }>();
  const Asked = asked && DIALOGS[asked.dialog];
  return (
    <>
      {contacts.some(({ isConfirmed }) => !isConfirmed) && (
        <Notice isLive={false} tone="warning" title={t.doubt}>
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
      {Asked && <Asked contact={asked.contact} onAdded={onAdded} onClose={() => setAsked(undefined)} />}
    </>
  );
}

function ContactRow({ contact, onAsk }: { contact: Contact; onAsk: (dialog: keyof typeof DIALOGS) => void }): ReactNode {
  const t = useTexts().contacts;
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
