import type { VaultContact } from "@custodian/client/vault";
import { type ReactNode, useState } from "react";
import { ProblemError } from "../../bridge/problem.js";
import type { ContactObjection } from "../../engine/sharing/naming.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { FormDialog } from "../../ui/dialog.js";
import { Field } from "../../ui/fields.js";
import { toast } from "../../ui/toast.js";

const LONGEST_NAME = 100;

interface AddProps {
  /** The link that has brought the person here, if any. */
  readonly opened: string;
  readonly onAdded: (contact: VaultContact) => void;
  readonly onClose: () => void;
}

export function AddDialog({ opened, onAdded, onClose }: AddProps): ReactNode {
  const t = useTexts().contactDialogs;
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

export function ConfirmDialog({ contact, onAdded, onClose }: ContactDialogProps & Pick<AddProps, "onAdded">): ReactNode {
  const t = useTexts().contactDialogs;
  const [link, setLink] = useState("");
  const { mistake, store } = useObjection([link]);
  async function confirm(): Promise<void> {
    onAdded(await store(engine().contacts.add(contact.name, link, contact)));
    toast(t.confirmed);
  }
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
  const t = useTexts().contactDialogs;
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
  const t = useTexts().contactDialogs;
  async function remove(): Promise<void> {
    await engine().contacts.remove(contact);
    toast(t.removed);
  }
  return (
    <FormDialog title={t.removeTitle(<bdi>{contact.name}</bdi>)} action={t.remove} isDangerous onSubmit={remove} onClose={onClose}>
      <p>{t.removeEffect}</p>
      <p>{t.removeRecord}</p>
    </FormDialog>
  );
}

interface TextProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly mistake: string | undefined;
}

function LinkField(props: TextProps): ReactNode {
  const t = useTexts().contactDialogs;
  return <Field label={t.link} hint={t.linkHint} rows={3} autoFocus {...props} />;
}

function NameField(props: TextProps & { autoFocus: boolean }): ReactNode {
  const t = useTexts().contactDialogs;
  return <Field label={t.name} hint={t.nameHint} maxLength={LONGEST_NAME} {...props} />;
}

interface Objected {
  readonly kind: ContactObjection["kind"] | undefined;
  readonly mistake: string | undefined;
  /** After an objection it fails as cancelled. So the dialog stays open, and only the field says why. */
  readonly store: (storing: Promise<VaultContact | ContactObjection>) => Promise<VaultContact>;
}

/** Keeps the worker's objection until the person changes what they have typed. */
function useObjection(typed: readonly string[]): Objected {
  const t = useTexts().contactDialogs;
  const [last, setLast] = useState<{ objection: ContactObjection; typed: readonly string[] }>();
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
