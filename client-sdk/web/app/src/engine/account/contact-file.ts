import type { SiteReply } from "@custodian/client/vault";

/** Fetches a business's contact file in a worker of its own. The policy of this worker allows only the servers. */
export async function fetchInWorker(address: string, signal: AbortSignal): Promise<SiteReply> {
  const worker = new Worker(new URL("./contact.worker.ts", import.meta.url), { type: "module" });
  try {
    return await new Promise((resolve, reject) => {
      const fail = (): void => reject(new Error(`cannot read ${address}`));
      signal.addEventListener("abort", fail);
      worker.onerror = fail;
      worker.onmessage = ({ data }: MessageEvent<SiteReply | undefined>) => (data ? resolve(data) : fail());
      worker.postMessage(address);
    });
  } finally {
    worker.terminate();
  }
}
