import { Copy } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Standing } from "../../engine/sharing/contacts.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { appAddress } from "../../page/login.js";
import { useSite } from "../../page/site.js";
import { type Query, useQuery } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Field } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import "./my-link.css";
import { QrCode } from "./qr-code.js";

/** The app's own address, so that a phone's camera can open it. No server sees the invitation in the fragment. */
function useMyLink(): Query<string> {
  const address = appAddress(useSite().settings);
  return useQuery(async () => `${address}#/contacts/add/${await engine().contacts.invitation()}`);
}

export function MyLink(): ReactNode {
  const t = useTexts().myLink;
  return (
    <Loaded query={useMyLink()}>
      {(link) => (
        <section className="card my-link">
          <div className="stack">
            <div className="stack tight">
              <h2>{t.link}</h2>
              <p className="muted">{t.how}</p>
            </div>
            <CopyLink link={link} />
          </div>
          <QrCode text={link} label={t.code} />
        </section>
      )}
    </Loaded>
  );
}

/** Gives the number that the contact needs. Without one, it reminds the person to send their link, unless the contact is known to have it. */
export function MustAddYou({ standing, actions }: { standing: Standing; actions?: ReactNode }): ReactNode {
  const t = useTexts().myLink;
  const link = useMyLink().data;
  const number = standing.waiting?.number;
  return (
    (number !== undefined || !standing.isKnown) && (
      <Notice isLive title={t.mustAdd(<bdi>{standing.contact.name}</bdi>)} actions={actions}>
        <div className="stack tight">
          <p>{number ? t.tellNumber : t.untilThen}</p>
          {number ? (
            <>
              <p className="contact-number">{`${number.slice(0, 4)} ${number.slice(4)}`}</p>
              <p className="small">{t.orLink}</p>
            </>
          ) : (
            link && <CopyLink link={link} />
          )}
        </div>
      </Notice>
    )
  );
}

function CopyLink({ link }: { link: string }): ReactNode {
  const t = useTexts().myLink;
  const [isRefused, setIsRefused] = useState(false);
  async function copy(): Promise<void> {
    await navigator.clipboard.writeText(link);
    toast(t.copied);
  }
  return isRefused ? (
    <Field label={t.link} hint={t.byHand} value={link} isReadOnly autoFocus onFocus={({ target }) => target.select()} />
  ) : (
    <div className="actions">
      <Button icon={Copy} onPress={() => void copy().catch(() => setIsRefused(true))}>
        {t.copy}
      </Button>
    </div>
  );
}
