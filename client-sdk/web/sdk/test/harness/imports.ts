import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import ts from "typescript";

/** Its paths begin at the folder of the sources. */
export interface Import {
  readonly from: string;
  readonly to: string;
  readonly isType: boolean;
}

/** @param folder It ends with a slash. */
export function sourcesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => /\.tsx?$/.test(file));
}

/** The imports between the files of a folder. An import of a type counts, and so do a dynamic import and `export ... from`. */
export function importsIn(folder: string): Import[] {
  return sourcesIn(folder).flatMap((from) => {
    const text = readFileSync(folder + from, "utf8");
    return ts
      .preProcessFile(text)
      .importedFiles.filter(({ fileName }) => fileName.startsWith("."))
      .map(({ fileName, pos }) => {
        const path = posix.join(posix.dirname(from), fileName);
        const to = [".ts", ".tsx"].map((ending) => path.replace(/\.js$/, ending)).find((file) => existsSync(folder + file)) ?? path;
        return { from, to, isType: /\bimport type [^;]*$/.test(text.slice(0, pos)) };
      });
  });
}

/** At least one circle, such as `a.ts > b.ts > a.ts`, for each group of files that import each other. */
export function circlesIn(imports: readonly Import[]): string[] {
  const circles: string[] = [];
  const cleared = new Set<string>();
  function follow(file: string, way: string[]): void {
    if (way.includes(file)) {
      circles.push([...way.slice(way.indexOf(file)), file].join(" > "));
    } else if (!cleared.has(file)) {
      imports.filter(({ from }) => from === file).forEach(({ to }) => follow(to, [...way, file]));
      cleared.add(file);
    }
  }
  imports.forEach(({ from }) => follow(from, []));
  return circles;
}
