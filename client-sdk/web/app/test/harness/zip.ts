import { run } from "../../../sdk/test/harness/servers.js";

/** The texts of the files, by their paths without the ids. Python checks each file's sum. */
export async function unzip(path: string): Promise<Record<string, string>> {
  const script =
    "import json,sys,zipfile; z=zipfile.ZipFile(sys.argv[1]); print(json.dumps({n: z.read(n).decode() for n in z.namelist() if n[-1] != '/'}))";
  const files: Record<string, string> = JSON.parse((await run("python3", ["-c", script, path], { maxBuffer: 1 << 24 })).stdout);
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name.replace(/ [\w-]{22}(?= v\d)/, ""), text]));
}
