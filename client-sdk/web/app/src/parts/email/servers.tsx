/** Which servers will send a warning, and which have failed. */
import { Landmark, Vault } from "lucide-react";
import type { ReactNode } from "react";
import type { AlertServer } from "../../engine/protection/email-view.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { Badge } from "../../ui/notice.js";
import { Region } from "../../ui/region.js";
import { Row, Rows } from "../../ui/screen.js";

/** Gives a function that names servers in a sentence. */
export function useServerNames(): (servers: readonly AlertServer[]) => string {
  const t = useTexts().email;
  const { list } = useFormats();
  return (servers) => list([...new Set(servers.map(({ operator }) => operator ?? t.vault))]);
}

export function ServerList({ servers }: { servers: readonly AlertServer[] }): ReactNode {
  const t = useTexts().email;
  const isTelling = ({ state }: AlertServer): boolean => state === "mail" || state === "app";
  return (
    <details>
      <summary>{t.telling(servers.filter(isTelling).length, servers.length)}</summary>
      <Rows>
        {servers.map((server) => (
          <Row
            key={server.id}
            icon={server.operator ? Landmark : Vault}
            title={<bdi>{server.operator ?? t.vault}</bdi>}
            detail={server.region && <Region name={server.region} />}
          >
            <Badge tone={isTelling(server) ? "good" : "warning"}>{t.states[server.state]}</Badge>
          </Row>
        ))}
      </Rows>
    </details>
  );
}

/** One sentence for each cause. */
export function Failures({ servers }: { servers: readonly AlertServer[] }): ReactNode {
  const t = useTexts().email;
  const namesOf = useServerNames();
  return [...new Set(servers.flatMap(({ failure }) => failure ?? []))].map((cause) => (
    <p key={cause}>
      <bdi>{namesOf(servers.filter(({ failure }) => failure === cause))}</bdi>: {t.failures[cause]}
    </p>
  ));
}
