import type { VaultItem } from "@custodian/client/vault";
import { type ReactNode, useState } from "react";
import type { ListedContact } from "../../engine/sharing/contacts.js";
import { engine } from "../../page/engine.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { useAgreement } from "../../parts/sharing/agreement.js";
import { useDowngrade } from "../../parts/sharing/downgrade.js";
import { MustAddYou } from "../../parts/sharing/my-link.js";
import { ReadingDialog } from "../../parts/sharing/reading-dialog.js";
import { Select } from "../../parts/sharing/share-cards.js";
import { LinkButton } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { Field } from "../../ui/fields.js";
import { toast } from "../../ui/toast.js";

const LONGEST_PURPOSE = 500;

/** Why a contact can get no share. Each is also the name of its text. */
const OBSTACLES = ["unconfirmed", "business", "gone"] as const;

type Obstacle = (typeof OBSTACLES)[number] | undefined;

interface Choices {
  readonly newest: VaultItem;
  readonly contacts: readonly ListedContact[];
  readonly now: Date;
}

/** Shares the version that is the newest when the dialog opens. A change on another device does not alter what the person agrees to. */
export function ShareDialog({ item, onClose }: { item: { id: string; name: string }; onClose: () => void }): ReactNode {
  const t = useTexts().shareDialog;
  const choices = useOnce(async (): Promise<Choices> => {
    const { shares, contacts } = engine();
    return { newest: await shares.newest(item.id), contacts: await contacts.list(), now: await shares.now() };
  }, item.id);
  const title = t.title(<bdi>{item.name}</bdi>);
  if (choices.data?.contacts.some(({ isConfirmed }) => isConfirmed)) {
    return <ShareForm title={title} {...choices.data} onClose={onClose} />;
  }
  const toContacts = (
    <LinkButton look="primary" href="#/contacts">
      {t.toContacts}
    </LinkButton>
  );
  return (
    (choices.data ?? choices.problem) && (
      <ReadingDialog title={title} query={choices} onClose={onClose} action={choices.data && toContacts}>
        {({ contacts }) => <p>{contacts.length > 0 ? t.noneConfirmed : t.noContact}</p>}
      </ReadingDialog>
    )
  );
}

function ShareForm({ title, newest, contacts, now, onClose }: Choices & { title: ReactNode; onClose: () => void }): ReactNode {
  const t = useTexts().shareDialog;
  const language = useLanguage();
  const [chosen, setChosen] = useState("");
  const [typed, setTyped] = useState("");
  // The form does not wait for these. If they fail, the person can still share, and the vault says if the reader is gone.
  const standings = useOnce(() => engine().contacts.standings()).data;
  function obstacleOf({ account, isConfirmed }: ListedContact): Obstacle {
    const standing = standings?.get(account);
    return !isConfirmed ? "unconfirmed" : standing?.account === "gone" ? "gone" : standing?.takesOnlyAnswers ? "business" : undefined;
  }
  const [reader, purpose] = [contacts.find((one) => one.account === chosen && !obstacleOf(one)), typed.trim()];
  const ofReader = reader && standings?.get(chosen);
  const { form, agreed } = useAgreement(reader?.name, newest, now);
  const downgrade = useDowngrade(chosen);
  async function share(): Promise<void> {
    if (reader && agreed) {
      const text = `${t.purpose}: ${purpose}\n\n${agreed.sentence}`;
      const consent = { purpose, controller: reader.name, text, withdraw: agreed.withdraw, language };
      await downgrade.send((isAllowed) => engine().shares.share(newest, reader, consent, agreed.until, isAllowed));
      toast(t.shared);
    }
  }
  const options = (obstacle: Obstacle): ReactNode[] =>
    contacts
      .filter((one) => obstacleOf(one) === obstacle)
      .map(({ name, account }) => (
        <option key={account} value={account}>
          {name}
        </option>
      ));
  return (
    <FormDialog title={title} action={t.share} isDisabled={!agreed || !purpose} onSubmit={share} onClose={onClose}>
      <Select label={t.reader} value={reader ? chosen : ""} onChange={setChosen}>
        <option value="">{t.choose}</option>
        {options(undefined)}
        {OBSTACLES.filter((obstacle) => options(obstacle).length > 0).map((obstacle) => (
          <optgroup key={obstacle} label={t[obstacle]} disabled>
            {options(obstacle)}
          </optgroup>
        ))}
      </Select>
      <Field label={t.purpose} hint={t.purposeHint} value={typed} onChange={setTyped} maxLength={LONGEST_PURPOSE} />
      {form}
      {ofReader && <MustAddYou standing={ofReader} />}
      {downgrade.question}
    </FormDialog>
  );
}
