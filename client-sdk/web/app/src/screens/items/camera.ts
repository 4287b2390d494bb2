import { useTexts } from "../../page/language.js";
import { addFiles } from "./adding-files.js";
import type { PickFiles } from "./file-picker.js";

/** Returns a function that takes a photo and stores it. Undefined on a computer, which would open its dialog for files instead. */
export function useCamera(pick: PickFiles, into: string): (() => void) | undefined {
  const t = useTexts().addingFiles;
  const takePhoto = (): void => pick({ accept: "image/*", capture: "environment" }, (photos) => addFiles(photos.map(namedByTime), into));
  function namedByTime(photo: File): File {
    // An iPhone names every photo "image.jpg". Sweden writes times in an order that sorts.
    const time = new Date().toLocaleString("sv").replaceAll(":", ".");
    return new File([photo], `${t.photo} ${time}${/\.\w+$/.exec(photo.name)?.[0] ?? ""}`, { type: photo.type });
  }
  return matchMedia("(pointer: coarse)").matches ? takePhoto : undefined;
}
