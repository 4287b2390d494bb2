/** Replaces webassembly.ts in React Native; see package.json. Hermes has no WebAssembly, no workers and no `import.meta`. */
import type * as Usual from "./webassembly.js";

export const prepareWorker: typeof Usual.prepareWorker = () => undefined;

export const stretchInWebAssembly: typeof Usual.stretchInWebAssembly = () =>
  Promise.reject(new TypeError("this device has no working Argon2id; install react-native-quick-crypto, or pass the option argon2id"));
