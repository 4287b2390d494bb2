/** An item's preview. */

export const preview = {
  none: "This kind of file cannot be shown here. Download it to open it.",
  noneOf: (format: string) => `${format} files cannot be shown here. Download the file to open it.`,
  tooLarge: "This is too large to show here. Download it to open it.",
  empty: "This is empty.",
  broken: "This picture cannot be shown. Download it to open it.",
  brokenPdf: "This PDF cannot be shown. It may be damaged. Download it, and try another program.",
  protectedPdf: "This PDF has a password of its own. Download it to open it.",
  noViewer: "The viewer for PDFs could not be loaded. Check your connection and reload the page, or download the file.",
  noSandbox: "The extension for Firefox cannot show PDFs safely. Download the file to open it.",
  brokenPage: "This page cannot be shown. Download the file to see it.",
  page: (number: number) => `Page ${number}`,
  pages: (count: number): string => (count === 1 ? "1 page" : `${count} pages`),
  firstPages: (shown: number, all: number) => `The first ${shown} of ${all} pages`,
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  guessed: "The app has guessed this text's encoding. If letters look wrong, choose another one.",
  encoding: "Encoding",
  copy: "Copy",
  copied: "Copied",
  notCopied: "This browser does not let the app copy. Select the text, and copy it yourself.",
};
