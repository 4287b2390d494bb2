import { Copy, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { dayOf, displayOf, essenceOf, formatOf } from "./content.js";
import { Image } from "./image.js";
import { NoPreview } from "./no-preview.js";
import { Pdf } from "./pdf/pdf.js";
import { readText } from "./text.js";
import "./preview.css";

/** The extension for Firefox has no sandbox: see extension/manifests.ts. */
const CAN_DRAW_PDFS = location.protocol !== "moz-extension:";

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
        CAN_DRAW_PDFS ? (
          <Document {...props} />
        ) : (
          <NoPreview>{t.noSandbox}</NoPreview>
        )
      ) : display === "text" ? (
        <PlainText {...props} />
      ) : (
        <NoPreview>{format ? t.noneOf(format) : t[display]}</NoPreview>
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

function PlainText({ read }: PreviewProps): ReactNode {
  const t = useTexts().preview;
  const query = useOnce(async () => ({ text: await readText(await read()) }));
  return <Loaded query={query}>{({ text }) => (text === undefined ? <NoPreview>{t.notUtf8}</NoPreview> : <Text text={text} />)}</Loaded>;
}

function Text({ text }: { text: string }): ReactNode {
  const t = useTexts().preview;
  const formats = useFormats();
  const day = dayOf(text);
  const shown = day ? formats.date(day) : text;
  const copy = async (): Promise<void> => navigator.clipboard.writeText(shown).then(() => toast(t.copied));
  return (
    <div className="with-copy">
      <bdi className={text.length < 200 ? "text short" : "text"} translate="no">
        {shown}
      </bdi>
      <Button look="quiet" icon={Copy} onPress={() => void copy().catch(() => toast(t.notCopied, TriangleAlert))}>
        {t.copy}
      </Button>
    </div>
  );
}
