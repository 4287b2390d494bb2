import type { VaultItem } from "@custodian/client/vault";
import { Download, Eye, RotateCcw, Trash2 } from "lucide-react";
import { type ReactNode, use, useState } from "react";
import type { Item } from "../../engine/items/items.js";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Preview } from "../../parts/items/preview.js";
import { MOST_IN_MEMORY, save } from "../../parts/items/saving.js";
import { Button, IconButton } from "../../ui/button.js";
import { Dialog, FormDialog } from "../../ui/dialog.js";
import { Badge } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Row, Rows, Section } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { IsReadOnly } from "./labels.js";

export function Versions({ newest, isInTrash, older, sharedVersions, isPaused }: Item): ReactNode {
  const { id, name } = newest;
  const ofFolders = useTexts().folders;
  const { run, isRunning, problem } = useAction();
  const t = useTexts().versions;
  const formats = useFormats();
  const mayChange = !use(IsReadOnly) && !isInTrash;
  const [shown, setShown] = useState<VaultItem>();
  const [doomed, setDoomed] = useState<{ title: string; versions: readonly number[] }>();
  async function remove(versions: readonly number[]): Promise<void> {
    await engine().items.removeOldVersions(id, versions);
    toast(t.deleted);
  }
  function bringBack(item: VaultItem): void {
    run(async () => {
      await engine().items.bringBack(newest, item);
      toast(ofFolders.broughtBack(item.version));
    });
  }
  return (
    <>
      {older.length > 0 && (
        <Section title={t.title}>
          <ProblemNotice problem={problem} />
          <Rows>
            {older.map((item) => {
              const { version, changed, size } = item;
              return (
                <Row key={version} title={t.version(version)} detail={`${formats.size(size)} · ${formats.dateAndTime(changed)}`}>
                  {sharedVersions.includes(version) && <Badge tone="info">{isPaused ? t.paused : t.shared}</Badge>}
                  <div>
                    <IconButton icon={Eye} label={t.show(version)} onPress={() => setShown(item)} />
                    <IconButton
                      icon={Download}
                      label={t.download(version)}
                      onPress={() => void save({ ...item, card: { ...item.card, name } })}
                    />
                    {mayChange && size <= MOST_IN_MEMORY && (
                      <IconButton
                        icon={RotateCcw}
                        label={ofFolders.bringBack(version)}
                        aria-disabled={isRunning || undefined}
                        onPress={() => bringBack(item)}
                      />
                    )}
                    {mayChange && (
                      <IconButton
                        icon={Trash2}
                        label={t.deleteOne(version)}
                        onPress={() => setDoomed({ title: t.deleteOne(version), versions: [version] })}
                      />
                    )}
                  </div>
                </Row>
              );
            })}
          </Rows>
          {mayChange && older.some(({ size }) => size > MOST_IN_MEMORY) && (
            <p className="muted small">{t.tooLarge(formats.size(MOST_IN_MEMORY))}</p>
          )}
          {mayChange && older.length > 1 && (
            <div>
              <Button look="quiet" onPress={() => setDoomed({ title: t.deleteAll, versions: older.map(({ version }) => version) })}>
                {t.deleteAll}
              </Button>
            </div>
          )}
        </Section>
      )}
      {shown && <VersionDialog item={shown} onClose={() => setShown(undefined)} />}
      {doomed && (
        <FormDialog
          title={`${doomed.title}?`}
          action={t.delete}
          isDangerous
          onSubmit={() => remove(doomed.versions)}
          onClose={() => setDoomed(undefined)}
        >
          <p>
            {t.forGood} {doomed.versions.some((version) => sharedVersions.includes(version)) && t.endsShares}
          </p>
        </FormDialog>
      )}
    </>
  );
}

function VersionDialog({ item: { id, version, card, size }, onClose }: { item: VaultItem; onClose: () => void }): ReactNode {
  const t = useTexts().versions;
  return (
    <Dialog title={t.version(version)} onClose={onClose}>
      <Preview name={card.name} type={card.type} file={card.file} size={size} read={() => engine().items.read(id, version)} />
      <div className="actions footer">
        <Button onPress={onClose}>{t.close}</Button>
      </div>
    </Dialog>
  );
}
