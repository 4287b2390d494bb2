import { Fragment, type ReactNode } from "react";
import type { Draft } from "../../../engine/sheets/making.js";
import { useFormats } from "../../../page/formats.js";
import { useTexts } from "../../../page/language.js";
import { useSite } from "../../../page/site.js";
import { QrCode } from "../../../parts/sharing/qr-code.js";
import { extensionSources, setupAddressOf } from "../../../settings/settings.js";
import { Region } from "../../../ui/region.js";
import "./page.css";
import { useWaitName } from "./wait.js";

/** The page to print. Its reader may never have heard of this app. While it is on the screen, the browser prints nothing else. */
export function SheetPage({ draft }: { draft: Draft }): ReactNode {
  const { sheetPage: t, extension } = useTexts();
  const { settings, user } = useSite();
  const { date } = useFormats();
  const waitName = useWaitName();
  const sources = extensionSources(settings);
  const contact = [settings.contact, settings.help].filter(Boolean).join(" · ");
  const { number, created, address, code, link, kind, waitMs, label, set, threshold, custodians } = draft;
  return (
    <article className="sheet-page">
      <div>
        <h2>{t.title}</h2>
        {label && <h3 dir="auto">{label}</h3>}
        <p>
          {t.of(number, date(created))} <bdi>{user?.name}</bdi>. {t.kinds[kind]}
        </p>
      </div>
      <p>{t.what(settings.name)}</p>
      <div className="sheet-key">
        <dl>
          <dt>{t.address}</dt>
          <dd className="code">{address}</dd>
          <dt>{t.code}</dt>
          <dd className="code sheet-code" translate="no">
            {code.split(/(?<=-)/).map((group, at) => (
              <Fragment key={at}>
                <span>{group}</span>
                <wbr />
              </Fragment>
            ))}
          </dd>
        </dl>
        <QrCode isForPaper text={link} label={t.qr} />
      </div>
      <div>
        <h3>{t.how}</h3>
        {sources.length > 0 && (
          <p className="sheet-extension">
            {extension.onSheet}
            {sources.map(([browsers, source]) => (
              <Fragment key={browsers}>
                {` ${browsers}: `}
                <span className="code">{source}</span>
              </Fragment>
            ))}
          </p>
        )}
        <ol>
          {t.steps(waitName(waitMs)).map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
        {kind === "drawer" && <p>{t.owner}</p>}
      </div>
      <div className="sheet-fallback">
        <h3>{t.noAddress}</h3>
        <p>
          {t.ask(settings.name)}
          {contact ? ": " : "."}
          <bdi>{contact}</bdi>
        </p>
        <strong>{t.neverTell}</strong>
        <p>{t.custodians}</p>
        <ul>
          {custodians.map(({ operator, region, host }, at) => (
            <li key={at}>
              <bdi>{operator}</bdi> (<Region name={region} />
              ), {host}
            </li>
          ))}
        </ul>
      </div>
      <strong>{t.safe}</strong>
      <p className="sheet-helper">
        <strong>{t.helper}</strong> {t.command(set, threshold, custodians.length)}
        <br />
        <span className="code" translate="no">
          custody sheet claim recovered --from {setupAddressOf(settings, address)}
        </span>
        <br />
        {t.otherSource}
      </p>
    </article>
  );
}
