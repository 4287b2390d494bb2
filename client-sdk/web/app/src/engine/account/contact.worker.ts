/** Reads one business's contact file. A stranger chose the address, so this worker has no key and no token. */
import { fetchContactFile } from "@custodian/client/vault";

onmessage = ({ data: address }: MessageEvent<string>) => {
  fetchContactFile(address).then(
    (reply) => postMessage(reply),
    () => postMessage(undefined),
  );
};
