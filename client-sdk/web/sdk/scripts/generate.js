// Writes src/generated from the files that the C# SDK is built from, so that the two cannot drift apart.
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

function generateMessages() {
  // The vault's messages import those of custody, and buf wants them in one folder.
  const folder = mkdtempSync(join(tmpdir(), "custodian-protos-"));
  try {
    for (const project of ["Custodian.Protocol", "Custodian.Vault.Protocol"]) {
      cpSync(`../../protocol/${project}/Protos`, folder, { recursive: true });
    }
    const plugin = { local: "protoc-gen-es", out: "src/generated", opt: ["target=ts", "import_extension=js"] };
    execFileSync("buf", ["generate", folder, "--template", JSON.stringify({ version: "v2", clean: true, plugins: [plugin] })], {
      stdio: "inherit",
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function generateCommonSecrets() {
  const lines = readFileSync("../../dotnet/Custodian.Client/Secrets/common-secrets.txt", "utf8").split(/\r?\n/);
  const credit = lines.filter((line) => line.startsWith("#")).map((line) => ` *${line.slice(1)}`);
  // A sorted list compresses better.
  const secrets = lines
    .filter((line) => !line.startsWith("#"))
    .sort()
    .join(" ")
    .trim();
  writeFileSync(
    "src/generated/common-secrets.ts",
    `/*!\n${credit.join("\n")}\n */\nexport const COMMON_SECRETS: string = ${JSON.stringify(secrets)};\n`,
  );
}

generateMessages();
generateCommonSecrets();
