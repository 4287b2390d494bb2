// Stage: web-rest
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { makeCertificates, run } from "../../sdk/test/harness/servers.js";
import { checkSettings, readJsonFile, readSite } from "../src/site/files.js";
import { writeSite } from "../src/site/folder.js";
import { startNginx } from "./harness/nginx.js";
import { example, WEB } from "./harness/site.js";

const folder = mkdtempSync(join(tmpdir(), "custodian-site-"));
const site = join(folder, "site");
const settings = () => JSON.parse(example("json"));
const filesOf = (json: object) => readSite(join(WEB, "app/dist"), checkSettings(json));
const makeSite = (...args: string[]) => run(process.execPath, [join(WEB, "demo/dist/site.js"), ...args], { env: { INIT_CWD: folder } });

afterAll(() => rmSync(folder, { recursive: true }));

describe("behind nginx, with the settings and the server block of the operators' page", () => {
  const socketPath = join(folder, "socket");
  let printed: string;

  async function load(path: string, headers = {}) {
    const ca = readFileSync(join(folder, "ca.pem"));
    const [answer] = (await once(get({ socketPath, path, headers, ca, servername: "localhost", agent: false }), "response")) as [
      IncomingMessage,
    ];
    return { status: answer.statusCode, headers: answer.headers, body: await buffer(answer) };
  }

  const paths = () => filesOf(settings()).map(({ path }) => path);
  const pathOf = (name: RegExp) => paths().find((path) => name.test(path))!;

  beforeAll(async () => {
    writeFileSync(join(folder, "settings.json"), example("json"));
    [{ stdout: printed }] = await Promise.all([makeSite("settings.json", "site"), makeCertificates(folder)]);
    const server = example("nginx")
      .replace("listen 443", `listen unix:${socketPath}`)
      .replace(/listen \[::\].*/, "")
      .replace(/\S+fullchain.pem/, "tls.pem")
      .replace(/\S+privkey.pem/, "tls.key")
      .replaceAll("/srv/custodian-app/1", site);
    return await startNginx(folder, server);
  });

  test("Site_EveryFile_HasItsHeadersAndItsListedHash", async () => {
    const list = readFileSync(join(site, "SHA256SUMS"), "utf8");

    for (const { path, type, headers } of filesOf(settings())) {
      const answer = await load(path);
      expect(answer.headers).toMatchObject(Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value])));
      expect(answer.headers["content-type"]).toContain(type);
      expect(type).not.toBe("application/octet-stream");
      expect(list).toContain(`${createHash("sha256").update(answer.body).digest("hex")}  public${path}\n`);
    }
    await run("sha256sum", ["--check", "--strict", "SHA256SUMS"], { cwd: site });
    expect(printed).toContain(createHash("sha256").update(list).digest("hex"));
  });

  test("Site_PageAndWorkerWithKeys_MayCallOnlyTheServersOfTheSettings", async () => {
    const { login, custodians, vault } = settings();
    const servers = [login.issuer, ...[...custodians.nodes, vault].map(({ address }) => address)].join(" ");

    for (const path of ["/", "/?code=1&state=2", pathOf(/engine\.worker/)]) {
      const { status, headers } = await load(path);
      expect(status).toBe(200);
      expect(String(headers["content-security-policy"]).split("; ")).toEqual(
        expect.arrayContaining([
          "default-src 'none'",
          "script-src 'self' 'wasm-unsafe-eval'",
          `connect-src 'self' ${servers}`,
          "frame-ancestors 'none'",
        ]),
      );
      expect(headers["strict-transport-security"]).toContain("max-age");
    }
  });

  test("Site_WorkerForContactFiles_HasAPolicyOfItsOwn", async () => {
    const { headers } = await load(pathOf(/contact\.worker/));

    expect(headers["content-security-policy"]).toBe("default-src 'none'; connect-src https:");
  });

  test("Site_PageForPdfs_HasNoOriginAndNoNetwork", async () => {
    const { headers, body } = await load("/pdf.html");
    const hash = createHash("sha256")
      .update(/<script>(.*)<\/script>/s.exec(body.toString())![1]!)
      .digest("base64");

    expect(headers["content-security-policy"]).toBe(
      `sandbox allow-scripts; default-src 'none'; script-src 'sha256-${hash}' blob: 'wasm-unsafe-eval'; worker-src blob:; ` +
        "base-uri 'none'; form-action 'none'; frame-ancestors 'self'",
    );
  });

  test("Site_Manifest_HasTheOperatorsNameAndIconsThatExist", async () => {
    const { name, icons } = JSON.parse((await load("/manifest.json")).body.toString());
    const answers = await Promise.all(icons.map(({ src }: { src: string }) => load(`/${src}`)));

    expect([name, ...answers.map(({ status }) => status)]).toEqual([settings().name, 200, 200, 200]);
  });

  test("Site_FileWhosePolicyCounts_IsCheckedAtEachLoadAndBringsItsPolicyAgain", async () => {
    for (const path of ["/", "/settings.json", pathOf(/engine\.worker/), pathOf(/contact\.worker/)]) {
      const { headers } = await load(path);
      const again = await load(path, { "if-none-match": headers.etag });

      expect([path, headers["cache-control"], again.status]).toEqual([path, "no-cache", 304]);
      expect(again.headers["content-security-policy"]).toBe(headers["content-security-policy"]);
    }
  });

  test("Site_Script_IsCompressedAndCachedForGood", async () => {
    const path = pathOf(/\/index-.*\.js$/);

    const { headers, body } = await load(path, { "accept-encoding": "gzip" });

    expect(headers["cache-control"]).toContain("immutable");
    expect(gunzipSync(body).equals(readFileSync(join(site, "public", path)))).toBe(true);
  });

  test("Site_FileThatIsNotListed_IsNotServed", async () => {
    writeFileSync(join(site, "public/assets/other.js"), "");

    for (const path of ["/assets/other.js", "/assets/", "/nginx.conf"]) {
      expect((await load(path)).status).toBe(404);
    }
  });

  test("MakeSite_FolderInUse_IsRefused", () => {
    expect(() => writeSite(filesOf(settings()), site)).toThrow("is not empty");
  });
});

test("MakeSite_WrongField_IsNamedAndNothingIsWritten", async () => {
  const wrong = settings();
  wrong.custodians.nodes[1].address = "http://node.example";
  writeFileSync(join(folder, "wrong.json"), JSON.stringify(wrong));

  await expect(makeSite("wrong.json", "wrong")).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining("custodians.nodes[1].address"),
  });
  expect(existsSync(join(folder, "wrong"))).toBe(false);
});

test("MakeSite_ServiceWithTheSetOfTheCustodians_IsRefused", () => {
  expect(() => checkSettings({ ...settings(), service: settings().custodians })).toThrow("service.set_id");
});

test.each(["$host.example", 'a"b.example'])("MakeSite_AddressThatNginxWouldMisread_IsRefused: %s", (host) => {
  const files = filesOf({ ...settings(), vault: { vault_id: "vault", address: `https://${host}` } });

  expect(() => writeSite(files, join(folder, "odd"))).toThrow(host);
  expect(existsSync(join(folder, "odd"))).toBe(false);
});

test("ReadSettings_FileFromWindows_IsReadOrItsEncodingIsNamed", () => {
  const [file, text] = [join(folder, "windows.json"), `\ufeff${example("json").replaceAll("\n", "\r\n")}`];

  writeFileSync(file, text, "utf8");
  expect(readJsonFile(file)).toEqual(settings());
  writeFileSync(file, text, "utf16le");
  expect(() => readJsonFile(file)).toThrow("UTF-8");
});
