/**
 * Starts the engine at the port that the page sends. The engine's code is in another file, because its later parts import it, and a
 * browser may run a worker's first file again if something imports that.
 */
onmessage = ({ data: port }: MessageEvent<MessagePort>) => {
  import("./engine.js").then(({ serve }) => serve(port), reportError);
};

export {};
