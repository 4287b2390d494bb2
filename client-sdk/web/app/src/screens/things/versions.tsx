import type { VaultItem } from "@custodian/client/vault";
import { Download, Eye, Trash2 } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Thing } from "../../engine/things/things.js";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { texts } from "../../page/language.js";
import { Button, IconButton } from "../../ui/button.js";
import { Dialog, FormDialog } from "../../ui/dialog.js";
import { Badge } from "../../ui/notice.js";
import { Row, Rows, Section } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { Preview } from "./preview.js";
import { save } from "./saving.js";

const useTexts = texts({
  en: {
    title: "Earlier versions",
    version: (number: number) => `Version ${number}`,
    shared: "Shared",
    show: (number: number) => `Show version ${number}`,
    download: (number: number) => `Download version ${number}`,
    deleteOne: (number: number) => `Delete version ${number}`,
    deleteAll: "Delete all earlier versions",
    forGood: "The newest version stays. Nobody can bring a deleted one back.",
    endsShares: "Those with whom you share a deleted version can no longer read it.",
    delete: "Delete",
    deleted: "Deleted",
    close: "Close",
  },
  de: {
    title: "Frühere Versionen",
    version: (number: number) => `Version ${number}`,
    shared: "Geteilt",
    show: (number: number) => `Version ${number} zeigen`,
    download: (number: number) => `Version ${number} herunterladen`,
    deleteOne: (number: number) => `Version ${number} löschen`,
    deleteAll: "Alle früheren Versionen löschen",
    forGood: "Die neueste Version bleibt. Eine gelöschte kann niemand zurückholen.",
    endsShares: "Mit einer Version enden auch ihre Freigaben.",
    delete: "Löschen",
    deleted: "Gelöscht",
    close: "Schließen",
  },
});

export function Versions({ newest: { id }, older, sharedVersions }: Thing): ReactNode {
  const t = useTexts();
  const formats = useFormats();
  const [shown, setShown] = useState<VaultItem>();
  const [doomed, setDoomed] = useState<{ title: string; versions: readonly number[] }>();
  async function remove(versions: readonly number[]): Promise<void> {
    await engine().things.removeOldVersions(id, versions);
    toast(t.deleted);
  }
  return (
    <>
      {older.length > 0 && (
        <Section title={t.title}>
          <Rows>
            {older.map((item) => {
              const { version, changed, size } = item;
              return (
                <Row key={version} title={t.version(version)} detail={`${formats.size(size)} · ${formats.dateAndTime(changed)}`}>
                  {sharedVersions.includes(version) && <Badge tone="info">{t.shared}</Badge>}
                  <div>
                    <IconButton icon={Eye} label={t.show(version)} onPress={() => setShown(item)} />
                    <IconButton icon={Download} label={t.download(version)} onPress={() => void save(item)} />
                    <IconButton
                      icon={Trash2}
                      label={t.deleteOne(version)}
                      onPress={() => setDoomed({ title: t.deleteOne(version), versions: [version] })}
                    />
                  </div>
                </Row>
              );
            })}
          </Rows>
          {older.length > 1 && (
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
  const t = useTexts();
  return (
    <Dialog title={t.version(version)} onClose={onClose}>
      <Preview name={card.name} type={card.type} size={size} read={() => engine().things.read(id, version)} />
      <div className="actions footer">
        <Button onPress={onClose}>{t.close}</Button>
      </div>
    </Dialog>
  );
}
