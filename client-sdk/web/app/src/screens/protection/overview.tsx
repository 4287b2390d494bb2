import {
  AppWindow,
  CalendarClock,
  FileArchive,
  FileKey,
  FileText,
  Fingerprint,
  LogOut,
  Mail,
  RectangleEllipsis,
  ShieldAlert,
  Trash2,
  Upload,
} from "lucide-react";
import type { ReactNode } from "react";
import type { SafetyStep } from "../../bridge/safety.js";
import { bannerOf, isClaimed, liveSheets, needsCare } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useOnce } from "../../page/work.js";
import { useAddresses } from "../../parts/email/use-addresses.js";
import { LeftWithCustodians } from "../../parts/levels/left-with-custodians.js";
import { LEVEL_ICONS } from "../../parts/levels/level-texts.js";
import { useCanStay } from "../../parts/logins/stay-choice.js";
import { useSteps } from "../../parts/safety/use-steps.js";
import { extensionSources } from "../../settings/settings.js";
import type { Tone } from "../../ui/notice.js";
import { Row, Rows, Screen, Section } from "../../ui/screen.js";
import { CustodySummary } from "./custodians.js";
import { RescueRow } from "./passkeys/list.js";

/** Mails send people to rows "under Protection": sheets, alerts, the emergencies and the download. So these must stay on this screen. */
export function Overview(): ReactNode {
  const { protection: t, levelSection, passkeys, email, lockOut, sheets, importAll, calendarReminder } = useTexts();
  const { settings } = useSite();
  const level = useTopic("level");
  const steps = useSteps();
  const isOpenWithoutSecret = useOnce(() => engine().safety.isOpenWithoutSecret()).data;
  const mail = useAddresses().data;
  const overview = useTopic("sheets");
  const hasOpenedSheet = overview?.sheets.some((sheet) => bannerOf(sheet, overview.knownUses) === "opened");
  const hasTroubledSheet = hasOpenedSheet || liveSheets(overview).some((sheet) => needsCare(sheet) || isClaimed(sheet));
  const hasBrowserPage = useCanStay() || settings.packaged !== undefined || extensionSources(settings).length > 0;

  function statusOf(wanted: SafetyStep): { tone: Tone; detail: string } | undefined {
    if (wanted === "sheet" && hasTroubledSheet) {
      return { tone: "warning", detail: t.needsCare };
    }
    // The addresses themselves show a typing mistake, or an address that a thief has added.
    const done = wanted === "address" && mail ? mail.present.map(({ address }) => address).join(", ") : t.ready;
    const step = steps.find(({ name }) => name === wanted);
    return step && (step.isDone ? { tone: "good", detail: done } : { tone: "warning", detail: t.toDo });
  }
  return (
    <Screen title={t.title}>
      <div className="protection stack">
        {level === "custodians" ? <CustodySummary /> : <LeftWithCustodians />}
        <Rows>
          {settings.custodians && <Row icon={FileText} title={sheets.title} {...statusOf("sheet")} href="#/protection/sheets" />}
          {level !== "service" && <Row icon={Fingerprint} title={passkeys.title} {...statusOf("passkey")} href="#/protection/passkeys" />}
          {mail?.isOffered && <Row icon={Mail} title={email.title} {...statusOf("address")} href="#/protection/email" />}
          {level !== "own" && <Row icon={FileKey} title={t.spare} href="#/protection/spare" />}
          {level === "custodians" && <Row icon={RectangleEllipsis} title={t.secret} href="#/protection/secret" />}
          {level === "custodians" && <Row icon={CalendarClock} title={calendarReminder.title} href="#/protection/calendar" />}
          <Row icon={LEVEL_ICONS[level]} title={levelSection.title} href="#/protection/key" />
          {hasBrowserPage && <Row icon={AppWindow} title={t.browser} href="#/protection/browser" />}
        </Rows>
        <Section title={t.emergency}>
          <Rows>
            <Row icon={ShieldAlert} title={t.stolen} href="#/protection/stolen" />
            <Row icon={LogOut} title={lockOut.others} href="#/protection/others" />
            {(isOpenWithoutSecret === true || steps.some(({ name, isDone }) => name === "passkey" && isDone)) && <RescueRow />}
          </Rows>
        </Section>
        <Section title={t.data}>
          <Rows>
            <Row icon={FileArchive} title={t.export} href="#/protection/export" />
            <Row icon={Upload} title={importAll.title} href="#/protection/import" />
            <Row icon={Trash2} tone="danger" title={t.delete} href="#/protection/delete" />
          </Rows>
        </Section>
      </div>
    </Screen>
  );
}
