import { type ReactNode, useId, useState } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";

/** Lets the person pick the number under which the custodians keep a second key. If they keep no first one, it asks nothing. */
export function FreshStart({ children }: { children: (number: number) => ReactNode }): ReactNode {
  const t = useTexts().freshStart;
  const id = useId();
  const keys = useOnce(() => engine().rescue.keys());
  const [picked, setPicked] = useState<number>();
  return (
    <Loaded query={keys}>
      {({ free, free: [lowest] }) =>
        lowest === undefined ? (
          <Notice tone="warning">{t.noneFree}</Notice>
        ) : (
          <>
            {lowest > 0 && (
              <div className="field">
                <label htmlFor={id}>{t.label}</label>
                <select
                  id={id}
                  className="input"
                  aria-describedby={`${id}-hint`}
                  onChange={(event) => setPicked(Number(event.target.value))}
                >
                  {free.map((number) => (
                    <option key={number}>{number}</option>
                  ))}
                </select>
                <span id={`${id}-hint`} className="hint">
                  {t.hint}
                </span>
              </div>
            )}
            {children(picked ?? lowest)}
          </>
        )
      }
    </Loaded>
  );
}
