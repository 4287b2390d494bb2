import { canUsePasskeys, forgetPasskey } from "@custodian/client/passkey";
import { Fingerprint, LifeBuoy, Pencil, Plus, Trash2 } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Passkey } from "../../engine/passkeys/rules.js";
import { engine, useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { texts } from "../../page/language.js";
import { useOnce, useQuery } from "../../page/work.js";
import { Button, IconButton } from "../../ui/button.js";
import { Dialog, FormDialog } from "../../ui/dialog.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Row, Rows, Section } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { NameField } from "./name-field.js";
import "./passkeys.css";
import { ShowHolder } from "./show-holder.js";

const useTexts = texts({
  en: {
    title: "Passkeys",
    enough: {
      custodians: "Whoever has a passkey and your sign-in opens your vault. They need no custodians and no secret.",
      own: "Whoever has a passkey and your sign-in opens your vault. They need no key file.",
    },
    add: "Add a passkey",
    addWhy: "Unlock with one touch, your face, or the PIN of your device.",
    cannotAdd: "This browser has no passkeys.",
    forgot: "I forgot my secret",
    forgotWhy: "Choose a new one with your passkey.",
    lostFile: "I lost my key file",
    lostFileWhy: "Get a new key with your passkey.",
    added: (date: string) => `Added on ${date}`,
    renameOne: (name: string) => `Rename ${name}`,
    renameTitle: "Rename the passkey",
    rename: "Rename",
    removeOne: (name: string) => `Remove ${name}`,
    removeTitle: (name: ReactNode) => <>Remove {name}?</>,
    removeEffect: "The app no longer unlocks with this passkey. Also delete it on the device that has it.",
    noRevoking: "If somebody has used it, they may have a copy of your key. Only “My device was stolen” makes such a copy useless.",
    remove: "Remove",
    cancel: "Cancel",
    removed: "The passkey is removed",
  },
  de: {
    title: "Passkeys",
    enough: {
      custodians: "Wer einen Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es weder Verwahrer noch Geheimnis.",
      own: "Wer einen Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es keine Schlüsseldatei.",
    },
    add: "Passkey hinzufügen",
    addWhy: "Mit einer Berührung, Ihrem Gesicht oder der PIN Ihres Geräts entsperren.",
    cannotAdd: "Dieser Browser kennt keine Passkeys.",
    forgot: "Ich habe mein Geheimnis vergessen",
    lostFile: "Ich habe meine Schlüsseldatei verloren",
    lostFileWhy: "Holen Sie sich mit Ihrem Passkey einen neuen Schlüssel.",
    forgotWhy: "Wählen Sie mit Ihrem Passkey ein neues.",
    added: (date: string) => `Hinzugefügt am ${date}`,
    renameOne: (name: string) => `${name} umbenennen`,
    renameTitle: "Passkey umbenennen",
    rename: "Umbenennen",
    removeOne: (name: string) => `${name} entfernen`,
    removeTitle: (name: ReactNode) => <>{name} entfernen?</>,
    removeEffect: "Die App entsperrt dann nicht mehr mit diesem Passkey. Löschen Sie ihn auch auf dem Gerät, das ihn hat.",
    noRevoking: "Wer ihn benutzt hat, kann eine Kopie Ihres Schlüssels haben. Nur „Mein Gerät wurde gestohlen“ macht sie wertlos.",
    remove: "Entfernen",
    cancel: "Abbrechen",
    removed: "Der Passkey ist entfernt",
  },
});

const DIALOGS = { rename: RenameDialog, remove: RemoveDialog };

/** A part of "Protection". At the service's level the sign-in opens the vault anyway, so there are no passkeys. */
export function PasskeySection(): ReactNode {
  const level = useTopic("level");
  return level !== "service" && <List level={level} />;
}

function List({ level }: { level: "custodians" | "own" }): ReactNode {
  const t = useTexts();
  const { date } = useFormats();
  const passkeys = useQuery(() => engine().passkeys.list());
  const [asked, setAsked] = useState<{ dialog: keyof typeof DIALOGS; passkey: Passkey }>();
  const Asked = asked && DIALOGS[asked.dialog];
  const canUse = canUsePasskeys();
  return (
    <Section title={t.title}>
      <p className="muted">{t.enough[level]}</p>
      <Loaded query={passkeys}>
        {(all) => (
          <Rows>
            {all.map((passkey) => (
              <Row key={passkey.credential} icon={Fingerprint} title={<bdi>{passkey.name}</bdi>} detail={t.added(date(passkey.added))}>
                <div className="passkey-actions">
                  <IconButton icon={Pencil} label={t.renameOne(passkey.name)} onPress={() => setAsked({ dialog: "rename", passkey })} />
                  <IconButton icon={Trash2} label={t.removeOne(passkey.name)} onPress={() => setAsked({ dialog: "remove", passkey })} />
                </div>
              </Row>
            ))}
            <Row icon={Plus} title={t.add} detail={canUse ? t.addWhy : t.cannotAdd} href={canUse ? "#/protection/passkey" : undefined} />
            {canUse && all.length > 0 && level === "custodians" && (
              <Row icon={LifeBuoy} title={t.forgot} detail={t.forgotWhy} href="#/protection/forgot" />
            )}
            {canUse && all.length > 0 && level === "own" && (
              <Row icon={LifeBuoy} title={t.lostFile} detail={t.lostFileWhy} href="#/protection/move" />
            )}
          </Rows>
        )}
      </Loaded>
      {Asked && <Asked passkey={asked.passkey} onClose={() => setAsked(undefined)} />}
    </Section>
  );
}

interface PasskeyDialogProps {
  readonly passkey: Passkey;
  readonly onClose: () => void;
}

function RenameDialog({ passkey, onClose }: PasskeyDialogProps): ReactNode {
  const t = useTexts();
  const [name, setName] = useState(passkey.name);
  const rename = (): Promise<void> => engine().passkeys.rename(passkey.credential, name.trim());
  return (
    <FormDialog title={t.renameTitle} action={t.rename} isDisabled={!name.trim()} onSubmit={rename} onClose={onClose}>
      <NameField autoFocus value={name} onChange={setName} />
    </FormDialog>
  );
}

function RemoveDialog({ passkey, onClose }: PasskeyDialogProps): ReactNode {
  const t = useTexts();
  const { data: mayRemove, retry } = useOnce(() => engine().passkeys.mayChange());
  const title = t.removeTitle(<bdi>{passkey.name}</bdi>);

  async function remove(): Promise<void> {
    await engine().passkeys.remove(passkey.credential);
    void forgetPasskey(passkey.credential);
    toast(t.removed);
  }
  if (!mayRemove) {
    return (
      mayRemove === false && (
        <Dialog title={title} onClose={onClose}>
          <ShowHolder onShown={retry} />
          <Button look="quiet" onPress={onClose}>
            {t.cancel}
          </Button>
        </Dialog>
      )
    );
  }
  return (
    <FormDialog title={title} action={t.remove} isDangerous onSubmit={remove} onClose={onClose}>
      <p>{t.removeEffect}</p>
      <p>{t.noRevoking}</p>
    </FormDialog>
  );
}
