/** What the app and the frame that draws a PDF say to each other. A file may take over the frame, so the app checks each message. */
import * as v from "valibot";

export type ToFrame =
  | { readonly kind: "open"; readonly file: ArrayBuffer; readonly parser: string }
  /** `width` is in pixels. Pages count from 1. */
  | { readonly kind: "draw"; readonly page: number; readonly width: number }
  | { readonly kind: "read"; readonly page: number }
  | { readonly kind: "resource"; readonly name: string; readonly content: ArrayBuffer | undefined };

/** A page's height, divided by its width. */
const Shape = v.pipe(v.number(), v.finite(), v.toMinValue(0.05), v.toMaxValue(20));

export const FromFrame = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  /** pdf.js or its worker does not load. The file is not to blame. */
  v.object({ kind: v.literal("noViewer") }),
  v.object({ kind: v.literal("opened"), pages: v.pipe(v.number(), v.safeInteger(), v.minValue(1)), shape: Shape }),
  v.object({ kind: v.literal("drawn"), picture: v.instance(ImageBitmap), shape: Shape }),
  v.object({ kind: v.literal("text"), text: v.string() }),
  v.object({ kind: v.literal("failed"), needsPassword: v.boolean() }),
  /** It asks for a font, a table of characters, or a decoder of pictures. */
  v.object({ kind: v.literal("needs"), name: v.string() }),
]);

export type FromFrame = v.InferOutput<typeof FromFrame>;
