/** Makes a page for each public type of the SDK for .NET, from the YAML files of `docfx metadata`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { slug } from "github-slugger";
import { parse } from "yaml";
import { escapeHtml } from "../markdown.ts";
import type { ApiReference } from "./reference.ts";

/** A namespace, a type or a member. Its texts are Markdown with HTML. */
export interface Described {
  readonly uid: string;
  readonly type: string;
  readonly name: string;
  readonly namespace?: string;
  readonly assemblies?: readonly string[];
  readonly summary?: string;
  readonly remarks?: string;
  readonly example?: readonly string[];
  readonly syntax?: {
    readonly content: string;
    readonly parameters?: readonly { readonly id: string; readonly description?: string }[];
    readonly return?: { readonly description?: string };
  };
  readonly exceptions?: readonly { readonly type: string; readonly description?: string }[];
}

/** A type, and then its members. */
type Type = readonly [Described, ...Described[]];

export function dotnetPages(folder: string): ApiReference {
  const files = readdirSync(folder).filter((file) => file.endsWith(".yml") && file !== "toc.yml");
  const described = files.sort().map((file) => (parse(readFileSync(join(folder, file), "utf8")) as { items: Type }).items);
  return describeTypes(described.filter(([{ type }]) => type !== "Namespace"));
}

export function describeTypes(types: readonly Type[]): ApiReference {
  const links = new Map(types.flatMap(linksTo));
  const linked = (text: string, folder: string): string =>
    text.replace(/<xref href="([^"]+)"[^>]*><\/xref>/g, (_all, uid: string) => {
      const [name, address] = links.get(decodeURIComponent(uid)) ?? [lastName(decodeURIComponent(uid))];
      return address ? `[\`${name}\`](${folder}${address})` : `\`${name}\``;
    });
  const namespaces = [...new Set(types.map(([{ namespace }]) => namespace as string))];
  const lists = namespaces.map((namespace) => {
    const rows = types.filter(([type]) => type.namespace === namespace).map(([type]) => `- ${xref(type.uid)}: ${oneLine(type.summary)}`);
    return [`dotnet/${namespace}.md`, linked(`# ${namespace}\n\n${rows.join("\n")}\n`, "")] as const;
  });
  return {
    pages: new Map([...lists, ...types.map((type) => [`dotnet/${fileOf(type[0])}`, linked(pageOf(type), "")] as const)]),
    contents: `## Namespaces for .NET\n\n${namespaces.map((namespace) => `- [${namespace}](dotnet/${namespace}.md)\n`).join("")}`,
  };
}

function linksTo([type, ...members]: Type): [uid: string, link: [name: string, address: string]][] {
  return [
    [type.uid, [type.name, fileOf(type)]],
    ...documented(members).map((member): [string, [string, string]] => [
      member.uid,
      [headingOf(member), `${fileOf(type)}#${slug(headingOf(member))}`],
    ]),
  ];
}

/** The compiler gives a record further members, such as `Equals`. They have no comment. */
function documented(members: readonly Described[]): Described[] {
  return members.filter(({ summary }) => summary !== undefined);
}

function pageOf([type, ...members]: Type): string {
  const shown = documented(members);
  // Overloads share a heading.
  const sections = [...new Set(shown.map(headingOf))].map((heading) =>
    [`## ${escapeHtml(heading)}`, ...shown.filter((member) => headingOf(member) === heading).map(bodyOf)].join("\n\n"),
  );
  const namespace = type.namespace as string;
  const place = `.NET, in [${namespace}](${namespace}.md), of the package \`${type.assemblies?.[0] ?? ""}\`.`;
  return [`# ${escapeHtml(type.name)}`, place, bodyOf(type), ...sections].join("\n\n");
}

function bodyOf({ syntax, summary, remarks, example = [], exceptions = [] }: Described): string {
  const notes = [
    ...(syntax?.parameters ?? []).map(({ id, description }) => [`\`${id}\``, description] as const),
    ["Returns", syntax?.return?.description] as const,
    ...exceptions.map(({ type, description }) => [`Throws ${xref(type)}`, description] as const),
  ];
  const list = notes.filter(([, text]) => text).map(([name, text]) => `- ${name}: ${oneLine(text)}`);
  const parts = [`\`\`\`csharp\n${syntax?.content ?? ""}\n\`\`\``, summary, remarks, ...example, list.join("\n")];
  return parts
    .filter(Boolean)
    .join("\n\n")
    .replace(/<\/?p>/g, "\n\n")
    .replace(/<pre><code[^>]*>(.*?)<\/code><\/pre>/gs, fenced);
}

function fenced(_all: string, code: string): string {
  const text = code.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&");
  return `\n\n\`\`\`csharp\n${text}\n\`\`\`\n\n`;
}

function headingOf({ type, name }: Described): string {
  return type === "Constructor" ? "Constructor" : name.replace(/[<([].*/, "");
}

function fileOf({ uid }: Described): string {
  return `${uid.replace("`", "-")}.md`;
}

function lastName(uid: string): string {
  return uid.replace(/[(`{].*/, "").replace(/.*\./, "");
}

function xref(uid: string): string {
  return `<xref href="${encodeURIComponent(uid)}"></xref>`;
}

function oneLine(text = ""): string {
  return text.replace(/\s+/g, " ");
}
