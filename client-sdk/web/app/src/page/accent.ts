/** Makes the operator's colour readable in both themes. Pure. */

type Colour = readonly number[];

/** WCAG asks for 4.5. The rest is for backgrounds that are tinted with the accent. */
const CONTRAST = 5.6;
const WHITE = [255, 255, 255];
const DARK_SURFACE = [28, 31, 38];

/** @param accent Such as `#2f5fd0`. */
export function accentsOf(accent: string): { light: string; dark: string } {
  const colour = [1, 3, 5].map((at) => parseInt(accent.slice(at, at + 2), 16));
  return { light: readableOn(WHITE, colour, 0, CONTRAST), dark: readableOn(DARK_SURFACE, colour, 255, CONTRAST + 1) };
}

/** Moves the colour towards black or white until it stands out. */
function readableOn(background: Colour, colour: Colour, towards: number, least: number): string {
  for (let share = 0; ; share += 0.02) {
    const mixed = colour.map((part) => Math.round(part + (towards - part) * share));
    if (contrastOf(mixed, background) >= least) {
      return `rgb(${mixed.join(" ")})`;
    }
  }
}

export function contrastOf(one: Colour, other: Colour): number {
  const [a, b] = [luminanceOf(one) + 0.05, luminanceOf(other) + 0.05];
  return Math.max(a, b) / Math.min(a, b);
}

/** WCAG 2.2, "relative luminance". */
function luminanceOf(colour: Colour): number {
  const [red = 0, green = 0, blue = 0] = colour
    .map((part) => part / 255)
    .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
