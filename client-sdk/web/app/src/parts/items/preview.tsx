import { Copy, TriangleAlert } from "lucide-react";
import { type ReactNode, useState } from "react";
import { useFormats } from "../../page/formats.js";
import { useLocale, useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { dayOf, displayOf, essenceOf, formatOf } from "./content.js";
import { ENCODINGS, readText } from "./encodings.js";
import { Image } from "./image.js";
import { NoPreview } from "./no-preview.js";
import { Pdf } from "./pdf/pdf.js";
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
  const query = useOnce(async () => new Uint8Array(await (await read()).arrayBuffer()));
  return <Loaded query={query}>{(bytes) => <Text bytes={bytes} />}</Loaded>;
}

/** If the app has guessed the encoding, it says so, and the person can choose another one. */
function Text({ bytes }: { bytes: Uint8Array }): ReactNode {
  const t = useTexts().preview;
  const formats = useFormats();
  const languages = new Intl.DisplayNames(useLocale(), { type: "language" });
  const [{ text, encoding, isGuessed }, setReading] = useState(() => readText(bytes));
  const choose = (chosen: string): void => setReading({ text: new TextDecoder(chosen).decode(bytes), encoding: chosen, isGuessed });
  const day = dayOf(text);
  const shown = day ? formats.date(day) : text;
  const copy = async (): Promise<void> => navigator.clipboard.writeText(shown).then(() => toast(t.copied));
  return (
    <div className="stack tight">
      {isGuessed && (
        <Notice>
          {t.guessed}
          <select className="input" aria-label={t.encoding} value={encoding} onChange={(event) => choose(event.target.value)}>
            {Object.entries(ENCODINGS).map(([name, letters]) => (
              <option key={name} value={name}>
                {[name.toUpperCase(), ...Object.keys(letters).map((tag) => languages.of(tag))].join(" · ")}
              </option>
            ))}
          </select>
        </Notice>
      )}
      <div className="with-copy">
        <bdi className={text.length < 200 ? "text short" : "text"} translate="no">
          {shown}
        </bdi>
        <Button look="quiet" icon={Copy} onPress={() => void copy().catch(() => toast(t.notCopied, TriangleAlert))}>
          {t.copy}
        </Button>
      </div>
    </div>
  );
}
