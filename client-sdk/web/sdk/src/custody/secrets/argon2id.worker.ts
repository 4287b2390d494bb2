import { stretchHere, type StretchRequest } from "../../cryptography/argon2id.js";

addEventListener("message", (event: MessageEvent<StretchRequest>) => {
  stretchHere(event.data).then((stretched) => postMessage(stretched, { transfer: stretched ? [stretched.buffer] : [] }), reportError);
});
