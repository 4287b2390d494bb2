import { type MouseEvent, type ReactNode, useCallback, useState } from "react";
import { flushSync } from "react-dom";
import { useTexts } from "../../page/language.js";
import { NoPreview } from "./no-preview.js";

const ZOOM = 3;

/** A picture. A tap enlarges it around the place of the tap, and the next tap shows all of it again. */
export function Image({ name, picture }: { name: string; picture: Blob }): ReactNode {
  const t = useTexts().preview;
  const [isBroken, setIsBroken] = useState(false);
  const [width, setWidth] = useState<number>();
  const show = useCallback(
    (image: HTMLImageElement) => {
      const address = URL.createObjectURL(picture);
      image.src = address;
      return () => URL.revokeObjectURL(address);
    },
    [picture],
  );
  function toggle({ currentTarget: button, clientX, clientY }: MouseEvent<HTMLElement>): void {
    const box = button.getBoundingClientRect();
    flushSync(() => setWidth(width ? undefined : ZOOM * box.width));
    const frame = button.parentElement;
    frame?.scrollTo(ZOOM * (clientX - box.left) - frame.clientWidth / 2, ZOOM * (clientY - box.top) - frame.clientHeight / 2);
  }
  return isBroken ? (
    <NoPreview>{t.broken}</NoPreview>
  ) : (
    <div className="picture">
      <button type="button" title={t.enlarge} aria-pressed={width !== undefined} onClick={toggle}>
        <img ref={show} alt={name} width={width} onError={() => setIsBroken(true)} />
      </button>
    </div>
  );
}
