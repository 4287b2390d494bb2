/** Long work lets the page draw after so many ms. */
const SLICE_MS = 4;

let lastBreath = 0;

/**
 * Lets the page handle its events, if it has not done so for a few ms. An `await` alone does not: WebCrypto and streams often answer at
 * once. It uses a message, because a tab in the background gets a timer only once a second.
 */
export async function yieldToPage(): Promise<void> {
  if (performance.now() - lastBreath < SLICE_MS) {
    return;
  }
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(undefined);
  });
  port1.close();
  lastBreath = performance.now();
}
