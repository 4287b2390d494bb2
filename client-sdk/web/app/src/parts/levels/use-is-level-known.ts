import { engine, useTopic } from "../../page/engine.js";
import { useQuery } from "../../page/work.js";

/** The key file of an abandoned move opens the vault, while the former holder still keeps the key. So a file alone tells no level. */
export function useIsLevelKnown(): boolean {
  const level = useTopic("level");
  const { data } = useQuery(async () => (level === "own" ? engine().unfinishedWalks.unfinished() : undefined), level);
  return level !== "own" || data?.isAbandoned === false;
}
