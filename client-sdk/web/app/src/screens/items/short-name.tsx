import type { ReactNode } from "react";
import "./short-name.css";

/** So much of a name's end stays in view. It is enough for a date and an ending. In UTF-16 units. */
const END = 12;

/** Two parts of a text that runs from right to left could be drawn in the wrong order. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\p{Bidi_Control}]/u;

/** A name in one line. If it is too long, it loses its middle, because similar names often differ only at their end. */
export function ShortName({ name }: { name: string }): ReactNode {
  const at = new Intl.Segmenter().segment(name).containing(name.length - END)?.index;
  if (!at || RIGHT_TO_LEFT.test(name)) {
    return <bdi>{name}</bdi>;
  }
  return (
    <bdi className="short-name" data-end={name.slice(at)}>
      <span>
        {name.slice(0, at)}
        <span>{name.slice(at)}</span>
      </span>
    </bdi>
  );
}
