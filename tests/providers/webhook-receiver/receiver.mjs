import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { text } from "node:stream/consumers";
import { Webhook } from "standardwebhooks";

const webhook = new Webhook(readFileSync("webhook-secret", "utf8").trim());
const tls = { cert: readFileSync("tls.pem"), key: readFileSync("tls.key") };

const server = createServer(tls, async (request, response) => {
  if (!(request.headers["content-length"] <= 16384)) return response.writeHead(413).end();
  let notice;
  try {
    notice = webhook.verify(await text(request), request.headers);
  } catch {
    return response.writeHead(401).end();
  }
  console.log(request.headers["webhook-id"], notice.type, notice.data.account ?? notice.data.sub); // Store it here, before you answer.
  response.writeHead(204).end();
});
server.listen(process.env.PORT ?? 9000, process.env.HOST ?? "127.0.0.1", () => console.log(`port ${server.address().port}`));
