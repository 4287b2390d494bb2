import type { VaultContact } from "@custodian/client/vault";
import { type ReactNode, useState } from "react";
import { ProblemError } from "../../engine/problem.js";
import type { Objection } from "../../engine/sharing/naming.js";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { FormDialog } from "../../ui/dialog.js";
import { Field } from "../../ui/fields.js";
import { toast } from "../../ui/toast.js";

const LONGEST_NAME = 100;

const useTexts = texts({
  en: {
    addTitle: "Add a contact",
    add: "Add",
    added: "Contact added",
    link: "Their link",
    linkHint: "Paste the link or the whole message. Take it only from the person themselves.",
    opened: "You have opened somebody's contact link. The link does not say whose it is. Go on only if you know who gave it to you.",
    name: "Name",
    nameHint: "They will see this name when you share something with them.",
    confirmTitle: (name: ReactNode) => <>Confirm {name}</>,
    confirmHow:
      "Ask this person for their link again, face to face or in a call. Do not take it from a message that a thief could have changed.",
    confirm: "Confirm",
    confirmed: "Contact confirmed",
    renameTitle: "Rename the contact",
    rename: "Rename",
    removeTitle: (name: ReactNode) => <>Remove {name}?</>,
    removeEffect:
      "They can no longer read anything of yours, and you no longer see what they share. Copies that they have made stay with them.",
    remove: "Remove",
    removed: "Contact removed",
    noLink: "This is not one whole contact link. Copy all of it again.",
    ownLink: "This is your own link. Send it to the other person, and ask for theirs.",
    otherPerson:
      "This link belongs to another account than this contact. If the link is right, remove the contact and add the person anew.",
    nameTaken: "Another contact has this name. Choose a different one, or remove that contact first.",
    knownAs: (name: string) => `This link belongs to a contact that you have under another name: ${name}`,
  },
  de: {
    addTitle: "Kontakt hinzufügen",
    add: "Hinzufügen",
    added: "Kontakt hinzugefügt",
    link: "Link der Person",
    linkHint: "Fügen Sie den Link oder die ganze Nachricht ein. Nehmen Sie ihn nur von der Person selbst.",
    opened:
      "Sie haben einen Kontaktlink geöffnet. Der Link sagt nicht, wem er gehört. Fahren Sie nur fort, wenn Sie wissen, von wem Sie ihn haben.",
    name: "Name",
    nameHint: "Die Person sieht diesen Namen, wenn Sie etwas mit ihr teilen.",
    confirmTitle: (name: ReactNode) => <>{name} bestätigen</>,
    confirmHow:
      "Bitten Sie die Person erneut um ihren Link, persönlich oder am Telefon. Nehmen Sie ihn aus keiner Nachricht, die ein Dieb geändert haben könnte.",
    confirm: "Bestätigen",
    confirmed: "Kontakt bestätigt",
    renameTitle: "Kontakt umbenennen",
    rename: "Umbenennen",
    removeTitle: (name: ReactNode) => <>{name} entfernen?</>,
    removeEffect:
      "Der Kontakt kann nichts mehr von Ihnen lesen, und Sie sehen seine Freigaben nicht mehr. Kopien, die er gemacht hat, bleiben bei ihm.",
    remove: "Entfernen",
    removed: "Kontakt entfernt",
    noLink: "Das ist nicht genau ein vollständiger Kontaktlink. Kopieren Sie ihn noch einmal ganz.",
    ownLink: "Das ist Ihr eigener Link. Senden Sie ihn der anderen Person und bitten Sie um ihren.",
    otherPerson:
      "Dieser Link gehört zu einem anderen Konto als dieser Kontakt. Stimmt der Link, entfernen Sie den Kontakt und fügen Sie die Person neu hinzu.",
    nameTaken: "Ein anderer Kontakt hat diesen Namen. Wählen Sie einen anderen, oder entfernen Sie erst jenen Kontakt.",
    knownAs: (name: string) => `Dieser Link gehört zu einem Kontakt, den Sie unter anderem Namen haben: ${name}`,
  },
});

interface AddProps {
  /** The link that has brought the person here, if any. */
  readonly opened: string;
  readonly onAdded: (contact: VaultContact) => void;
  readonly onClose: () => void;
}

export function AddDialog({ opened, onAdded, onClose }: AddProps): ReactNode {
  const t = useTexts();
  const [link, setLink] = useState(opened);
  const [name, setName] = useState("");
  const { kind, mistake, store } = useObjection([link, name]);
  const isAboutName = kind === "nameTaken" || kind === "knownAs";
  const [isLinkShown, setIsLinkShown] = useState(!opened);
  if (kind && !isAboutName && !isLinkShown) {
    setIsLinkShown(true);
  }
  async function add(): Promise<void> {
    onAdded(await store(engine().contacts.add(name, link)));
    toast(t.added);
  }
  return (
    <FormDialog title={t.addTitle} action={t.add} isDisabled={!link.trim() || !name.trim()} onSubmit={add} onClose={onClose}>
      {isLinkShown ? <LinkField value={link} onChange={setLink} mistake={isAboutName ? undefined : mistake} /> : <p>{t.opened}</p>}
      <NameField value={name} onChange={setName} mistake={isAboutName ? mistake : undefined} autoFocus={!isLinkShown} />
    </FormDialog>
  );
}

export interface ContactDialogProps {
  readonly contact: VaultContact;
  readonly onClose: () => void;
}

export function ConfirmDialog({ contact, onClose }: ContactDialogProps): ReactNode {
  const t = useTexts();
  const [link, setLink] = useState("");
  const { mistake, store } = useObjection([link]);
  const confirm = (): Promise<void> => store(engine().contacts.add(contact.name, link, contact)).then(() => toast(t.confirmed));
  return (
    <FormDialog
      title={t.confirmTitle(<bdi>{contact.name}</bdi>)}
      action={t.confirm}
      isDisabled={!link.trim()}
      onSubmit={confirm}
      onClose={onClose}
    >
      <p>{t.confirmHow}</p>
      <LinkField value={link} onChange={setLink} mistake={mistake} />
    </FormDialog>
  );
}

export function RenameDialog({ contact, onClose }: ContactDialogProps): ReactNode {
  const t = useTexts();
  const [name, setName] = useState(contact.name);
  const { mistake, store } = useObjection([name]);
  const rename = (): Promise<unknown> => store(engine().contacts.rename(contact, name));
  return (
    <FormDialog title={t.renameTitle} action={t.rename} isDisabled={!name.trim()} onSubmit={rename} onClose={onClose}>
      <NameField value={name} onChange={setName} mistake={mistake} autoFocus />
    </FormDialog>
  );
}

export function RemoveDialog({ contact, onClose }: ContactDialogProps): ReactNode {
  const t = useTexts();
  async function remove(): Promise<void> {
    await engine().contacts.remove(contact);
    toast(t.removed);
  }
  return (
    <FormDialog title={t.removeTitle(<bdi>{contact.name}</bdi>)} action={t.remove} isDangerous onSubmit={remove} onClose={onClose}>
      <p>{t.removeEffect}</p>
    </FormDialog>
  );
}

interface TextProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly mistake: string | undefined;
}

function LinkField(props: TextProps): ReactNode {
  const t = useTexts();
  return <Field label={t.link} hint={t.linkHint} rows={3} autoFocus {...props} />;
}

function NameField(props: TextProps & { autoFocus: boolean }): ReactNode {
  const t = useTexts();
  return <Field label={t.name} hint={t.nameHint} maxLength={LONGEST_NAME} {...props} />;
}

interface Objected {
  readonly kind: Objection["kind"] | undefined;
  readonly mistake: string | undefined;
  /** After an objection it fails as cancelled. So the dialog stays open, and only the field says why. */
  readonly store: (storing: Promise<VaultContact | Objection>) => Promise<VaultContact>;
}

/** Keeps the worker's objection until the person changes what they have typed. */
function useObjection(typed: readonly string[]): Objected {
  const t = useTexts();
  const [last, setLast] = useState<{ objection: Objection; typed: readonly string[] }>();
  const objection = last?.typed.every((text, at) => text === typed[at]) ? last.objection : undefined;
  return {
    kind: objection?.kind,
    mistake: objection && (objection.kind === "knownAs" ? t.knownAs(objection.name) : t[objection.kind]),
    async store(storing) {
      const result = await storing;
      if ("kind" in result) {
        setLast({ objection: result, typed });
        throw ProblemError.of("cancelled");
      }
      return result;
    },
  };
}
