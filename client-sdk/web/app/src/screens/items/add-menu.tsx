import { Camera, FolderPlus, FolderUp, Plus, StickyNote, Upload } from "lucide-react";
import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { Button } from "../../ui/button.js";
import { Menu, MenuItem } from "../../ui/menu.js";
import { addMany } from "./adding-files.js";
import { useCamera } from "./camera.js";
import { filesOfFolder } from "./dropped.js";
import type { PickFiles } from "./file-picker.js";

interface AddMenuProps {
  readonly look: "primary" | "plain";
  readonly into: string;
  readonly pick: PickFiles;
  readonly onFiles: () => void;
  readonly onFact: () => void;
  /** Undefined if the vault has no folders. */
  readonly onFolder: ((into: string) => void) | undefined;
}

export function AddMenu({ look, into, pick, onFiles, onFact, onFolder }: AddMenuProps): ReactNode {
  const { itemsOverview: t, addingFiles: ofFiles, folders: ofFolders } = useTexts();
  const uploadFolder = (): void => pick({ webkitdirectory: true }, (files) => addMany(filesOfFolder(files), into));
  const takePhoto = useCamera(pick, into);
  return (
    <Menu
      button={
        <Button look={look} icon={Plus}>
          {t.add}
        </Button>
      }
    >
      <MenuItem icon={Upload} label={t.addFiles} onAction={onFiles} />
      {takePhoto && <MenuItem icon={Camera} label={ofFiles.takePhoto} onAction={takePhoto} />}
      <MenuItem icon={StickyNote} label={t.addFact} onAction={onFact} />
      <MenuItem icon={FolderUp} label={ofFolders.addFolder} onAction={uploadFolder} />
      {onFolder && <MenuItem icon={FolderPlus} label={ofFolders.newFolder} onAction={() => onFolder(into)} />}
    </Menu>
  );
}
