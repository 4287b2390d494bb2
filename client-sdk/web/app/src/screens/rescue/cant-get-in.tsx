import { Building2, CircleHelp, FileKey, KeyRound, LifeBuoy, Lightbulb, RotateCcw, Search, SearchX } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Gate, Points } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { LostBoth } from "./lost-both.js";
import { Options } from "./options.js";
import { OtherKeys } from "./other-keys.js";
import { WithKeyFile } from "./with-key-file.js";

const useTexts = texts<Texts>({
  en: {
    reasons: {
      asked: ["Let's get you in", "Nothing here costs an attempt, and nothing deletes your data."],
      exhausted: [
        "Your secret no longer works",
        "There were too many wrong attempts. If they were not yours, change the password of your sign-in.",
      ],
      remains: ["Remains of an earlier key are in the way", "They open nothing any more. You can make a fresh start beside them."],
      fileLost: ["Let's get you in", "Look for a file whose name begins with “vault-key”. Nothing here deletes your data."],
      keyless: ["The custodians keep no key for your vault", "You have a vault, and nothing in it is lost. But it needs its key."],
    },
    ways: {
      unsure: ["I am not sure of my secret", "Some things to check before you try"],
      moving: ["I was moving my key to the custodians", "Open the vault as before, and begin again"],
      keyFile: ["I have my key as a file", "Get in with it, and keep everything"],
      otherKeys: ["I have started over before", "Use the key of that fresh start"],
      lostBoth: ["I have neither secret nor key file", "Begin again, with nothing in it"],
    },
    look: "Look in your password manager, and for a note. It may be four words with spaces between them.",
    type: "Press the eye to see what you type. Capital letters and spaces count.",
    notPassword: "It is not the password with which you sign in. If you have changed your secret, use the newest one.",
    help: "Ask support",
    back: "Back",
  },
  de: {
    reasons: {
      asked: ["So kommen Sie hinein", "Nichts hier kostet einen Versuch, und nichts löscht Ihre Daten."],
      exhausted: [
        "Ihr Geheimnis gilt nicht mehr",
        "Es gab zu viele falsche Versuche. Waren es nicht Ihre, ändern Sie das Passwort Ihrer Anmeldung.",
      ],
      remains: ["Reste eines früheren Schlüssels sind im Weg", "Sie öffnen nichts mehr. Sie können daneben neu beginnen."],
      fileLost: ["So kommen Sie hinein", "Suchen Sie eine Datei, deren Name mit „vault-key“ beginnt. Nichts hier löscht Ihre Daten."],
      keyless: [
        "Die Verwahrer haben keinen Schlüssel für Ihren Tresor",
        "Sie haben einen Tresor, und nichts darin ist verloren. Aber er braucht seinen Schlüssel.",
      ],
    },
    ways: {
      unsure: ["Ich bin beim Geheimnis unsicher", "Was Sie vor dem Versuch prüfen können"],
      moving: ["Ich wollte gerade zu den Verwahrern wechseln", "Den Tresor wie bisher öffnen und neu beginnen"],
      keyFile: ["Ich habe meinen Schlüssel als Datei", "Damit hineinkommen und alles behalten"],
      otherKeys: ["Ich habe schon einmal neu begonnen", "Den Schlüssel dieses Neubeginns verwenden"],
      lostBoth: ["Ich habe weder Geheimnis noch Datei", "Ohne die alten Daten neu anfangen"],
    },
    look: "Sehen Sie im Passwortmanager nach und suchen Sie eine Notiz. Es können vier Wörter mit Leerzeichen sein.",
    type: "Drücken Sie auf das Auge, um Ihre Eingabe zu sehen. Großbuchstaben und Leerzeichen zählen.",
    notPassword: "Es ist nicht das Passwort Ihrer Anmeldung. Haben Sie das Geheimnis geändert, nehmen Sie das neueste.",
    help: "Support fragen",
    back: "Zurück",
  },
});

type Reason = "asked" | "exhausted" | "keyless" | "fileLost" | "remains";
type Way = keyof typeof ICONS;
type Pair = readonly [string, string];

interface Texts extends Record<"look" | "type" | "notPassword" | "help" | "back", string> {
  readonly reasons: Record<Reason, Pair>;
  readonly ways: Record<Way, Pair>;
}

const ICONS = { unsure: Lightbulb, moving: Building2, keyFile: FileKey, otherKeys: RotateCcw, lostBoth: SearchX };

/** Every way from here ends in a next step. */
export function CantGetIn({ reason, onBack }: { reason: Reason; onBack?: () => void }): ReactNode {
  const t = useTexts();
  const { help, custodians } = useSite().settings;
  const [way, setWay] = useState<Exclude<Way, "moving">>();
  const { data: isMoving, problem } = useOnce(() => engine().waysIn.isMoveBrokenOff());
  const opening = useAction();
  const back = (
    <Button look="quiet" onPress={way ? () => setWay(undefined) : onBack}>
      {t.back}
    </Button>
  );
  switch (way) {
    case "unsure":
      return (
        <Gate icon={Lightbulb} title={t.ways.unsure[1]}>
          <Points
            points={[
              [Search, t.look],
              [CircleHelp, t.type],
              [KeyRound, t.notPassword],
            ]}
          />
          {back}
        </Gate>
      );
    case "keyFile":
      return <WithKeyFile back={back} />;
    case "otherKeys":
      return <OtherKeys back={back} />;
    case "lostBoth":
      return <LostBoth back={back} />;
    case undefined: {
      const isOffered = { unsure: reason === "asked", moving: isMoving, keyFile: true, otherKeys: !!custodians, lostBoth: true };
      const ways = (Object.keys(ICONS) as Way[]).filter((name) => isOffered[name]);
      return (
        <Gate icon={LifeBuoy} title={t.reasons[reason][0]} lead={t.reasons[reason][1]}>
          <ProblemNotice problem={opening.problem} />
          <Options
            isLoading={isMoving === undefined && !problem}
            options={ways.map((name) => ({
              icon: ICONS[name],
              title: t.ways[name][0],
              detail: t.ways[name][1],
              onPress: () => (name === "moving" ? opening.run(() => engine().waysIn.openWithService()) : setWay(name)),
            }))}
          />
          {help && (
            <LinkButton href={help} target="_blank" rel="noreferrer">
              {t.help}
            </LinkButton>
          )}
          {onBack && back}
        </Gate>
      );
    }
  }
}
