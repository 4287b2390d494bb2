import { canUsePasskeys } from "@custodian/client/passkey";
import { Fingerprint, LifeBuoy, Pencil, Plus, Trash2 } from "lucide-react";
import { type ReactNode, useState } from "react";
import { isOfExtension } from "../../../bridge/passkey-domains.js";
import type { Passkey } from "../../../engine/passkeys/rules.js";
import { engine, useTopic } from "../../../page/engine.js";
import { useFormats } from "../../../page/formats.js";
import { useTexts } from "../../../page/language.js";
import { useSite } from "../../../page/site.js";
import { useOnce, useQuery } from "../../../page/work.js";
import { discardPasskey } from "../../../parts/passkeys/touch.js";
import { Topic } from "../../../parts/tasks/task.js";
import { Button, IconButton } from "../../../ui/button.js";
import { Dialog, FormDialog } from "../../../ui/dialog.js";
import { Loaded } from "../../../ui/problem-notice.js";
import { Row, Rows } from "../../../ui/screen.js";
import { toast } from "../../../ui/toast.js";
import { NameField } from "./name-field.js";
import "./passkeys.css";
import { ProveKey } from "./prove-key.js";

const DIALOGS = { rename: RenameDialog, remove: RemoveDialog };

export function PasskeyScreen(): ReactNode {
  const level = useTopic("level") === "own" ? "own" : "custodians";
  const t = useTexts().passkeys;
  const passkeys = useQuery(() => engine().passkeys.list());
  const [asked, setAsked] = useState<{ dialog: keyof typeof DIALOGS; passkey: Passkey }>();
  const Asked = asked && DIALOGS[asked.dialog];
  const canUse = canUsePasskeys();
  return (
    <Topic title={t.title} lead={t.enough[level]}>
      <Loaded query={passkeys}>
        {(all) => (
          <Rows>
            {all.map((passkey) => (
              <Row key={passkey.credential} icon={Fingerprint} title={<bdi>{passkey.name}</bdi>} detail={<Detail passkey={passkey} />}>
                <div className="passkey-actions">
                  <IconButton icon={Pencil} label={t.renameOne(passkey.name)} onPress={() => setAsked({ dialog: "rename", passkey })} />
                  <IconButton icon={Trash2} label={t.removeOne(passkey.name)} onPress={() => setAsked({ dialog: "remove", passkey })} />
                </div>
              </Row>
            ))}
            <Row icon={Plus} title={t.add} detail={canUse ? t.addWhy : t.cannotAdd} href={canUse ? "#/protection/passkey" : undefined} />
            {all.length > 0 && <RescueRow />}
          </Rows>
        )}
      </Loaded>
      {Asked && <Asked passkey={asked.passkey} onClose={() => setAsked(undefined)} />}
    </Topic>
  );
}

/** The row for a person who has lost their usual way in. A new key file needs a passkey, and a new secret a passkey or the spare key. */
export function RescueRow(): ReactNode {
  const t = useTexts().passkeys;
  return useTopic("level") === "own" ? (
    canUsePasskeys() && <Row icon={LifeBuoy} title={t.lostFile} detail={t.lostFileWhy} href="#/protection/lost-file" />
  ) : (
    <Row icon={LifeBuoy} title={t.forgot} detail={t.forgotWhy} href="#/protection/forgot" />
  );
}

function Detail({ passkey }: { passkey: Passkey }): ReactNode {
  const { passkeys: t, extension } = useTexts();
  const { packaged } = useSite().settings;
  const where = isOfExtension(passkey) ? extension.passkeyOfExtension : packaged && extension.passkeyOfHost;
  return (
    <>
      {t.added(useFormats().date(passkey.added))}
      {where && <div>{where}</div>}
    </>
  );
}

interface PasskeyDialogProps {
  readonly passkey: Passkey;
  readonly onClose: () => void;
}

function RenameDialog({ passkey, onClose }: PasskeyDialogProps): ReactNode {
  const t = useTexts().passkeys;
  const [name, setName] = useState(passkey.name);
  const rename = (): Promise<void> => engine().passkeys.rename(passkey.credential, name.trim());
  return (
    <FormDialog title={t.renameTitle} action={t.rename} isDisabled={!name.trim()} onSubmit={rename} onClose={onClose}>
      <NameField autoFocus value={name} onChange={setName} />
    </FormDialog>
  );
}

function RemoveDialog({ passkey, onClose }: PasskeyDialogProps): ReactNode {
  const t = useTexts().passkeys;
  const { settings } = useSite();
  const { data: mayRemove, retry } = useOnce(() => engine().passkeys.mayChange());
  const title = t.removeTitle(<bdi>{passkey.name}</bdi>);

  async function remove(): Promise<void> {
    await engine().passkeys.remove(passkey.credential);
    discardPasskey(passkey, settings);
    toast(t.removed);
  }
  if (!mayRemove) {
    return (
      mayRemove === false && (
        <Dialog title={title} onClose={onClose}>
          <ProveKey onShown={retry} />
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
