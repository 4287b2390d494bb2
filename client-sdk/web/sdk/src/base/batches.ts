import { yieldToPage } from "./yielding.js";

/** WebCrypto works on other threads, so several items at once are faster. Many at once would freeze the page. */
const AT_ONCE = 8;

export async function mapInBatches<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let start = 0; start < items.length; start += AT_ONCE) {
    await yieldToPage();
    results.push(...(await Promise.all(items.slice(start, start + AT_ONCE).map(work))));
  }
  return results;
}
