import { EyeOff } from "lucide-react";
import { type ReactNode, useCallback, useState } from "react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Loaded } from "../../ui/problem-notice.js";
import { dayOf, displayOf, essenceOf, textOf } from "./content.js";
import "./preview.css";

interface PreviewProps {
  readonly name: string;
  readonly type: string;
  readonly size: number;
  /** It is called once, and only if the content can be shown. Give the preview another `key` for another content. */
  readonly read: () => Promise<Blob>;
}

/** Shows a picture or a plain text. It never displays HTML or SVG, whatever type they claim. */
export function Preview(props: PreviewProps): ReactNode {
  const t = useTexts().preview;
  const display = displayOf(props.type, props.size);
  return (
    <div className="card preview">
      {display === "picture" ? <Picture {...props} /> : display === "text" ? <PlainText {...props} /> : <Instead>{t[display]}</Instead>}
    </div>
  );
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
  const formats = useFormats();
  const query = useOnce(async () => textOf(new Uint8Array(await (await read()).arrayBuffer())));
  return (
    <Loaded query={query}>
      {(text) => {
        const day = dayOf(text);
        return (
          <bdi className={text.length < 200 ? "text short" : "text"} translate="no">
            {day ? formats.date(day) : text}
          </bdi>
        );
      }}
    </Loaded>
  );
}

function Instead({ children }: { children: string }): ReactNode {
  return (
    <p className="instead muted">
      <EyeOff />
      {children}
    </p>
  );
}
