import { Upload } from "lucide-react";
import { type ReactNode, useEffect, useEffectEvent, useState, useSyncExternalStore } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { Store } from "../../page/store.js";
import { Button } from "../../ui/button.js";
import { Notice, type Tone } from "../../ui/notice.js";
import { filesIn, type Found, MOST_FILES, onlyInCloud } from "./dropped.js";

export function addFiles(files: readonly File[], into: string): void {
  void engine().transfers.add(
    files.map((file) => ({ file, folders: [] })),
    into,
  );
}

const lastRefusal = new Store<"none" | "tooMany" | "unreadable" | undefined>(undefined);
const leftInCloud = new Store<readonly string[]>([]);
const leftAsLitter = new Store<readonly string[]>([]);

/** If it refuses the files or leaves some out, the {@link DropArea} says why. */
export function addMany({ files, litter }: Found, into: string): void {
  lastRefusal.set(files.length === 0 ? "none" : files.length > MOST_FILES ? "tooMany" : undefined);
  leftInCloud.set(lastRefusal.get() ? [] : files.flatMap((file) => onlyInCloud(file) ?? []));
  leftAsLitter.set(lastRefusal.get() === "tooMany" ? [] : [...litter]);
  const present = files.filter((file) => !onlyInCloud(file));
  if (!lastRefusal.get() && present.length > 0) {
    void engine().transfers.add(present, into);
  }
}

/** While it is drawn, the whole window takes dropped files and folders. */
export function DropArea({ into }: { into: string }): ReactNode {
  const t = useTexts().addingFiles;
  const refusal = useSyncExternalStore(lastRefusal.subscribe, lastRefusal.get);
  useEffect(() => () => lastRefusal.set(undefined), []);
  const isOver = useDrops(
    (dropped) =>
      void filesIn(dropped).then(
        (found) => addMany(found, into),
        () => lastRefusal.set("unreadable"),
      ),
  );
  return (
    <>
      {refusal && (
        <Notice tone="warning" title={t.refused} actions={<Button onPress={() => lastRefusal.set(undefined)}>{t.ok}</Button>}>
          {refusal === "tooMany" ? t.tooMany(MOST_FILES) : t[refusal]}
        </Notice>
      )}
      <LeftOut store={leftInCloud} tone="warning" title={t.onlyInCloud} advice={t.download} />
      <LeftOut store={leftAsLitter} tone="info" title={() => t.litter} advice={t.litterAdvice} />
      {isOver && (
        <p className="drop-area">
          <Upload />
          {t.drop}
        </p>
      )}
    </>
  );
}

interface LeftOutProps {
  readonly store: Store<readonly string[]>;
  readonly tone: Tone;
  readonly title: (count: number) => string;
  readonly advice: string;
}

function LeftOut({ store, tone, title, advice }: LeftOutProps): ReactNode {
  const t = useTexts().addingFiles;
  const paths = useSyncExternalStore(store.subscribe, store.get);
  // The names must not outlast a lock.
  useEffect(() => () => store.set([]), [store]);
  return (
    paths.length > 0 && (
      <Notice isLive tone={tone} title={title(paths.length)} actions={<Button onPress={() => store.set([])}>{t.ok}</Button>}>
        <p>{advice}</p>
        <WhichFiles paths={paths} />
      </Notice>
    )
  );
}

export function WhichFiles({ paths }: { paths: readonly string[] }): ReactNode {
  return (
    <details open={paths.length <= 3}>
      <summary>{useTexts().addingFiles.which}</summary>
      {paths.map((path, at) => (
        <p key={at}>
          <bdi>{path}</bdi>
        </p>
      ))}
    </details>
  );
}

/** Returns whether files are being dragged over the window. */
function useDrops(onDrop: (dropped: DataTransfer) => void): boolean {
  // Each element under the pointer reports that it was entered and left.
  const [depth, setDepth] = useState(0);
  const follow = useEffectEvent((event: DragEvent) => {
    if (!event.dataTransfer?.types.includes("Files")) {
      return;
    }
    event.preventDefault();
    if (event.type === "drop") {
      setDepth(0);
      onDrop(event.dataTransfer);
    } else if (event.type !== "dragover") {
      setDepth((was) => Math.max(0, was + (event.type === "dragenter" ? 1 : -1)));
    }
  });
  useEffect(() => {
    const ended = new AbortController();
    for (const name of ["dragenter", "dragover", "dragleave", "drop"] as const) {
      addEventListener(name, (event) => follow(event), { signal: ended.signal });
    }
    return () => ended.abort();
  }, []);
  return depth > 0;
}
