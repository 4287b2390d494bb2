/** A reader gets an item's whole card, so the card must not reveal a file name that the owner has replaced by a title. */

const ENDING = /(?<=.)(\.tar)?\.[A-Za-z0-9]{1,10}$/;
const LONGEST_NAME = 1000;

/** Names the file after the title, and keeps its ending. A file name that the title shows anyway stays as it is. */
export function storedFileName(name: string, file: string | undefined): string | undefined {
  const ending = ENDING.exec(file ?? "")?.[0] ?? "";
  if (file === undefined || name.toLowerCase().includes(file.slice(0, file.length - ending.length).toLowerCase())) {
    return file;
  }
  const title = name.replace(/[/\\]/g, "_");
  const stored = title.toLowerCase().endsWith(ending.toLowerCase()) ? title : title + ending;
  return stored.length <= LONGEST_NAME ? stored : ending;
}
