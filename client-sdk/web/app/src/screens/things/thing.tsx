import type { VaultItem } from "@custodian/client/vault";
import { Download, FileQuestionMark, Pencil, Share2, Trash2, Upload } from "lucide-react";
import { type ReactNode, use, useState } from "react";
import type { Thing } from "../../engine/things/things.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { useQuery } from "../../page/work.js";
import { displayOf } from "../../parts/things/content.js";
import { Preview } from "../../parts/things/preview.js";
import { MOST_IN_MEMORY, save } from "../../parts/things/saving.js";
import { Button } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Screen } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { DropArea, FileButton } from "./adding-files.js";
import { EditFactDialog, RenameDialog } from "./edit-dialogs.js";
import { isFact } from "./search.js";
import { ShareDialog } from "./share-dialog.js";
import { Versions } from "./versions.js";
import { IsReadOnly, useWords } from "./words.js";

type Asking = "share" | "edit" | "rename" | "delete";

export function ThingPage({ id }: { id: string }): ReactNode {
  const t = useTexts().thing;
  const { title, route, nameOf, detailOf } = useWords();
  const query = useQuery(() => engine().things.find(id));
  // A dialog is about the thing as the person saw it, and stays if another tab changes or deletes that.
  const [asked, setAsked] = useState<{ about: Asking; thing: Thing }>();
  const item = query.data?.newest;
  return (
    <Screen title={title} heading={item && <bdi>{nameOf(item)}</bdi>} lead={item && detailOf(item)} back={{ href: route, label: title }}>
      {!use(IsReadOnly) && <DropArea />}
      <Loaded query={query}>
        {(thing) =>
          thing ? (
            <Details thing={thing} onAsk={(about) => setAsked({ about, thing })} />
          ) : (
            <Empty icon={FileQuestionMark} title={t.gone}>
              {t.goneAdvice}
            </Empty>
          )
        }
      </Loaded>
      {asked && <Question {...asked} onClose={() => setAsked(undefined)} />}
    </Screen>
  );
}

function Details({ thing, onAsk }: { thing: Thing; onAsk: (about: Asking) => void }): ReactNode {
  const t = useTexts().thing;
  const { newest: item, sharedVersions } = thing;
  const { id, version, card, size } = item;
  const isReadOnly = use(IsReadOnly);
  const download = (
    <Button look={isReadOnly ? "primary" : "plain"} icon={Download} onPress={() => void save(item)}>
      {t.download}
    </Button>
  );
  return (
    <>
      <div className="actions thing-actions">
        {isReadOnly ? (
          download
        ) : (
          <>
            <Button look="primary" icon={Share2} onPress={() => onAsk("share")}>
              {t.share}
            </Button>
            {download}
            <Changes item={item} onAsk={onAsk} />
            <Button icon={Trash2} onPress={() => onAsk("delete")}>
              {t.delete}
            </Button>
          </>
        )}
      </div>
      {sharedVersions.length > 0 && (
        <Notice>
          {sharedVersions.every((shared) => shared === version) ? t.shared : t.sharedOld} <a href="#/shared">{t.seeShares}</a>
        </Notice>
      )}
      <Preview key={version} name={card.name} type={card.type} size={size} read={() => engine().things.read(id, version)} />
      <Versions {...thing} />
    </>
  );
}

function Changes({ item, onAsk }: { item: VaultItem; onAsk: (about: Asking) => void }): ReactNode {
  const t = useTexts().thing;
  if (isFact(item) && displayOf(item.card.type, item.size) !== "tooLarge") {
    return (
      <Button icon={Pencil} onPress={() => onAsk("edit")}>
        {t.edit}
      </Button>
    );
  }
  return (
    <>
      <FileButton icon={Upload} onChoose={([file]) => void engine().transfers.addVersion(item, file)}>
        {t.newVersion}
      </FileButton>
      {item.size <= MOST_IN_MEMORY && (
        <Button icon={Pencil} onPress={() => onAsk("rename")}>
          {t.rename}
        </Button>
      )}
    </>
  );
}

function Question({ about, thing, onClose }: { about: Asking; thing: Thing; onClose: () => void }): ReactNode {
  const t = useTexts().thing;
  const { newest: item, older, sharedVersions } = thing;
  const name = useWords().nameOf(item);
  async function remove(): Promise<void> {
    await engine().things.remove(item);
    go("/things", { replace: true });
    toast(t.deleted);
  }
  switch (about) {
    case "share":
      return <ShareDialog item={{ id: item.id, name }} onClose={onClose} />;
    case "edit":
      return <EditFactDialog item={item} onClose={onClose} />;
    case "rename":
      return <RenameDialog item={item} onClose={onClose} />;
    case "delete":
      return (
        <FormDialog title={t.deleteIt} action={t.delete} isDangerous onSubmit={remove} onClose={onClose}>
          <strong>
            <bdi>{name}</bdi>
          </strong>
          <p>
            {t.withVersions(older.length + 1)} {sharedVersions.length > 0 && t.endsShares}
          </p>
        </FormDialog>
      );
  }
}
