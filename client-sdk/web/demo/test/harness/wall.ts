import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { pipeline } from "node:stream";

/**
 * A browser's proxy, which keeps it on this machine. It hangs up on everything.
 * @param sites A port on loopback. It then gets https for all names under `.example`, at any port.
 */
export async function openWall(sites?: number) {
  const wall = createServer((request) => request.socket.destroy()).on("connect", ({ url }, caller) => {
    caller.on("error", () => undefined);
    if (sites === undefined || !/\.example\.?:\d+$/.test(url!)) {
      caller.destroy();
      return;
    }
    caller.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(caller, connect(sites, "127.0.0.1"), caller, () => undefined);
  });
  await once(wall.listen(0, "127.0.0.1").unref(), "listening");
  return { address: `127.0.0.1:${(wall.address() as AddressInfo).port}`, close: () => void wall.close() };
}
