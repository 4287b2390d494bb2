import { Copy, TriangleAlert } from "lucide-react";
import { type ReactNode, useCallback, useState } from "react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { dayOf, displayOf, essenceOf, formatOf, textOf } from "./content.js";
import { Instead } from "./instead.js";
import { Pdf } from "./pdf/pdf.js";
import "./preview.css";

interface PreviewProps {
  readonly name: string;
  readonly type: string;
  /** The name of the file that was stored. Default `name`. */
  readonly file?: string;
  readonly size: number;
  /** It is called once, and only if the content can be shown. Give the preview another `key` for another content. */
  readonly read: () => Promise<Blob>;
}

/** Shows a picture, a PDF or a plain text. It never displays HTML or SVG, whatever type they claim. */
export function Preview(props: PreviewProps): ReactNode {
  const t = useTexts().preview;
  const { name, type, size, file = name } = props;
  const display = displayOf(type, size, file);
  const format = display === "none" && formatOf(type, file);
  return (
    <div className="card preview">
      {display === "picture" ? (
        <Picture {...props} />
      ) : display === "pdf" ? (
        <Document {...props} />
      ) : display === "text" ? (
        <PlainText {...props} />
      ) : (
        <Instead>{format ? t.noneOf(format) : t[display]}</Instead>
      )}
    </div>
  );
}

function Document({ name, read }: PreviewProps): ReactNode {
  return <Loaded query={useOnce(read)}>{(file) => <Pdf name={name} file={file} />}</Loaded>;
}

function Picture({ name, type, read }: PreviewProps): ReactNode {
  // With the type of a picture, the address stays harmless if the person opens it in a tab.
  const query = useOnce(async () => new Blob([await read()], { type: essenceOf(type) }));
  return <Loaded query={query}>{(picture) => <Image name={name} picture={picture} />}</Loaded>;
}

function Image({ name, picture }: { name: string; picture: Blob }): ReactNode {
  const t = useTexts().preview;
  const [isBroken, setIsBroken] = useState(false);
  const show = useCallback(
    (image: HTMLImageElement) => {
      const address = URL.createObjectURL(picture);
      image.src = address;
      return () => URL.revokeObjectURL(address);
    },
    [picture],
  );
  return isBroken ? <Instead>{t.broken}</Instead> : <img ref={show} alt={name} onError={() => setIsBroken(true)} />;
}

function PlainText({ read }: PreviewProps): ReactNode {
  const t = useTexts().preview;
  const formats = useFormats();
  const query = useOnce(async () => textOf(new Uint8Array(await (await read()).arrayBuffer())));
  async function copy(text: string): Promise<void> {
    await navigator.clipboard.writeText(text);
    toast(t.copied);
  }
  return (
    <Loaded query={query}>
      {(text) => {
        const day = dayOf(text);
        const shown = day ? formats.date(day) : text;
        return (
          <div className="with-copy">
            <bdi className={text.length < 200 ? "text short" : "text"} translate="no">
              {shown}
            </bdi>
            <Button look="quiet" icon={Copy} onPress={() => void copy(shown).catch(() => toast(t.notCopied, TriangleAlert))}>
              {t.copy}
            </Button>
          </div>
        );
      }}
    </Loaded>
  );
}
