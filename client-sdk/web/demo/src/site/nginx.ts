import { FIRST_PAGE, type SiteFile } from "./files.js";

/** nginx leaves out the headers of a server block in each location that has some of its own. So the operator cannot add this one there. */
const ONLY_TLS = { "Strict-Transport-Security": "max-age=31536000" };

const HEAD = `# The headers of the web app; see docs/operators/web-app.md. Include it in a server block whose root is the folder public.
types { }
charset utf-8;
gzip on;
gzip_comp_level 6;
gzip_vary on;
gzip_types text/css text/javascript application/json application/wasm image/svg+xml;

location / {
    return 404;
}
`;

/** The inside of a server block. It names every file, so that nginx gives out no other, and none without its headers. */
export function nginxConfiguration(files: readonly SiteFile[]): string {
  const locations = files.flatMap((file) =>
    (file.path === FIRST_PAGE ? ["/", file.path] : [file.path]).map((path) => location(path, file)),
  );
  return [HEAD, ...locations].join("\n");
}

function location(address: string, { path, type, headers }: SiteFile): string {
  return [
    `location = ${quoted(address)} {`,
    `    try_files ${quoted(path)} =404;`,
    `    default_type ${type};`,
    ...Object.entries({ ...headers, ...ONLY_TLS }).map(([name, value]) => `    add_header ${name} ${quoted(value)};`),
    "}\n",
  ].join("\n");
}

/** nginx takes `$` for a variable even between quotes, and has no escape for it. */
function quoted(text: string): string {
  const odd = /\S*["$\\]\S*/.exec(text);
  if (odd) {
    throw new Error(`${odd[0]} has a character that nginx cannot take: ", $ or \\`);
  }
  return `"${text}"`;
}
