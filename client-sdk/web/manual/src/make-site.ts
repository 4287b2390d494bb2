/** For deploy/manual.sh. Its arguments are the site's folder, the version, and the folder in which docfx has described the SDK for .NET. */
import { dotnetPages } from "./api/dotnet.ts";
import { typescriptPages } from "./api/typescript.ts";
import { readRepository, writeFiles } from "./disk.ts";
import { renderSite } from "./site.ts";

const [folder, version, described] = process.argv.slice(2) as [string, string, string];
try {
  const references = [dotnetPages(described), await typescriptPages()];
  writeFiles(folder, renderSite(readRepository, references, version));
} catch (error) {
  process.stderr.write(`manual: ${(error as Error).message}\n`);
  process.exitCode = 1;
}
