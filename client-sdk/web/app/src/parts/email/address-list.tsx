/** The addresses for email alerts, with all that a person can do with them. */
import type { AddressChange } from "@custodian/client/custody";
import { Mail, MailQuestionMark, MailX, Plus, Trash2 } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { EmailView, PresentAddress } from "../../engine/protection/email-view.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button, IconButton } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Row, Rows } from "../../ui/screen.js";
import { useAddressField } from "./address-field.js";
import "./email.css";
import { Failures, ServerList, useServerNames } from "./servers.js";
import { TestMail } from "./test-mail.js";
import type { Addresses } from "./use-addresses.js";

const MOST_ADDRESSES = 2;

interface ListProps {
  readonly addresses: Addresses;
  readonly view: EmailView;
}

export function AddressList({ addresses, view }: ListProps): ReactNode {
  const t = useTexts().email;
  const { date } = useFormats();
  const [isAdding, setIsAdding] = useState(false);
  const [toRemove, setToRemove] = useState<string>();
  const hasRoom = view.present.length < MOST_ADDRESSES;
  return (
    <div className="email stack">
      <Outcome addresses={addresses} view={view} />
      {view.present.length + view.removed.length > 0 && (
        <Rows>
          {view.present.map((present) => (
            <PresentRow key={present.address} {...{ addresses, present }} onRemove={() => setToRemove(present.address)} />
          ))}
          {view.removed.map(({ address, ends }) => (
            <Row key={address} icon={MailX} title={address} detail={t.removedUntil(date(ends))}>
              {hasRoom && <ChangeButton addresses={addresses} change={{ add: [address] }} label={t.addAgain} about={address} />}
            </Row>
          ))}
        </Rows>
      )}
      {view.sendsMail && view.present.length === 0 && <Notice>{t.none}</Notice>}
      {view.sendsMail && hasRoom && (
        <div className="actions">
          <Button icon={Plus} onPress={() => setIsAdding(true)}>
            {t.add}
          </Button>
        </div>
      )}
      {!hasRoom && <p className="muted small">{t.full}</p>}
      {view.present.length > 0 && <TestMail key={view.present.length} />}
      <ServerList servers={view.servers} />
      {isAdding && <AddDialog addresses={addresses} onClose={() => setIsAdding(false)} />}
      {toRemove && (
        <FormDialog
          title={t.removeTitle(toRemove)}
          action={t.remove}
          isDangerous
          onSubmit={() => addresses.change({ remove: [toRemove] })}
          onClose={() => setToRemove(undefined)}
        >
          <p>{t.removeEffect}</p>
        </FormDialog>
      )}
    </div>
  );
}

/** How the last change went, or else the reading. */
function Outcome({ addresses, view }: ListProps): ReactNode {
  const t = useTexts().email;
  const { lastChange = {} } = addresses;
  const done = lastChange.add ? t.added : lastChange.remove && t.removed;
  if (!view.servers.some(({ failure }) => failure)) {
    return done && <Notice tone="good">{done}</Notice>;
  }
  // An empty change only reads.
  const again = <ChangeButton addresses={addresses} change={lastChange} label={t.retry} />;
  return (
    <>
      {view.isLoginEnded && <ProblemNotice problem={{ kind: "login.ended", detail: "" }} />}
      <Notice tone="warning" title={done ? t.notEverywhere : t.notRead} actions={again}>
        <Failures servers={view.servers} />
      </Notice>
    </>
  );
}

/** An address that only some servers have may be a thief's. So only the person's own press gives it to the others. */
function PresentRow({ addresses, present, onRemove }: { addresses: Addresses; present: PresentAddress; onRemove: () => void }): ReactNode {
  const t = useTexts().email;
  const namesOf = useServerNames();
  const { address, at, missingAt } = present;
  const remove = <IconButton icon={Trash2} label={`${t.remove}: ${address}`} onPress={onRemove} />;
  // The person has just added it, and the notice above names the servers that failed.
  if (missingAt.length === 0 || addresses.lastChange?.add?.includes(address)) {
    return (
      <Row icon={Mail} title={address}>
        {remove}
      </Row>
    );
  }
  const detail = (
    <>
      <p className="partial">{t.partial(at.length, at.length + missingAt.length)}</p>
      <p>{t.missingAt(namesOf(missingAt))}</p>
      <p>{t.whose}</p>
      <div className="actions">
        <ChangeButton addresses={addresses} change={{ add: [address] }} label={t.mine} about={address} />
        {remove}
      </div>
    </>
  );
  return <Row icon={MailQuestionMark} tone="warning" title={address} detail={detail} />;
}

/** @param about Tells a screen reader which row the button belongs to. */
function ChangeButton(props: { addresses: Addresses; change: AddressChange; label: string; about?: string }): ReactNode {
  const { addresses, change, label, about } = props;
  const { run, isRunning, problem } = useAction();
  return (
    <>
      <Button aria-label={about && `${label}: ${about}`} isPending={isRunning} onPress={() => run(() => addresses.change(change))}>
        {label}
      </Button>
      <ProblemNotice problem={problem} />
    </>
  );
}

export function AddDialog({ addresses, onClose }: { addresses: Pick<Addresses, "change">; onClose: () => void }): ReactNode {
  const t = useTexts().email;
  const { field, add } = useAddressField(addresses);
  return (
    <FormDialog title={t.add} action={t.save} onSubmit={add} onClose={onClose}>
      {field}
    </FormDialog>
  );
}
