/** Small PDFs, and a look at the pixels that the app shows of them. */

/** A black square of 8 pixels in each format of scanners. */
const SCANS = [
  [
    "/DCTDecode /BitsPerComponent 8",
    "/9j/4AAQSkZJRgABAQAAAQABAAD/2wBDAAgGBgcGBQgHBwcJCQgKDBQNDAsLDBkSEw8UHRofHh0aHBwgJC4nICIsIxwcKDcpLDAxNDQ0Hyc5PTgyPC4zNDL/wAALCAAIAAgBAREA/8QAFAABAAAAAAAAAAAAAAAAAAAACP/EABQQAQAAAAAAAAAAAAAAAAAAAAD/2gAIAQEAAD8AP7//2Q==",
  ],
  [
    "/JPXDecode /BitsPerComponent 8",
    "/0//UQApAAAAAAAIAAAACAAAAAAAAAAAAAAACAAAAAgAAAAAAAAAAAABBwEB/1IADAAAAAEAAAQEAAH/XAAEQED/ZAAlAAFDcmVhdGVkIGJ5IE9wZW5KUEVHIHZlcnNpb24gMi41LjD/kAAKAAAAAAAWAAH/k9+AKBFQVKNv/9k=",
  ],
  ["/CCITTFaxDecode /BitsPerComponent 1 /DecodeParms << /K -1 /Columns 8 /Rows 8 >>", "JqL//gAgAg=="],
  ["/JBIG2Decode /BitsPerComponent 1", "AAAAADAAAQAAABMAAAAIAAAACAAAAAAAAAAAAAAAAAAAASYAAQAAABkAAAAIAAAACAAAAAAAAAAAAAEmov/+ACAC"],
] as const;

/** No password opens a file with this in its trailer. */
export const WITH_PASSWORD = `/ID [<00> <00>] /Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O <${"01".repeat(32)}> /U <${"02".repeat(32)}> >>`;

/**
 * Each page has five squares along its upper edge: the four scans, and a word in a font that the file does not bring. The file also has a
 * script, a link over the whole page, and a form. All three name `address`.
 */
export function pdfOf(pages: number, address: string, trailer = ""): Buffer {
  const script = `<< /S /JavaScript /JS (app.alert("ran"); app.launchURL("${address}"); fetch("${address}")) >>`;
  const scans = SCANS.map((_, at) => `q 80 0 0 80 ${at * 100 + 10} 610 cm /S${at} Do Q`).join(" ");
  const page = `<< /Type /Page /Parent 2 0 R /Contents 3 0 R /Annots [4 0 R 5 0 R] /AA << /O ${script} >> >>`;
  const objects = [
    `<< /Type /Catalog /Pages 2 0 R /OpenAction ${script} /AcroForm << /Fields [5 0 R] >> >>`,
    `<< /Type /Pages /Count ${pages} /Kids [${Array.from({ length: pages }, (_, at) => `${at + 10} 0 R`).join(" ")}] /MediaBox [0 0 500 700]
      /Resources << /XObject << /S0 6 0 R /S1 7 0 R /S2 8 0 R /S3 9 0 R >> /Font << /F << /Subtype /Type1 /BaseFont /Times-Bold >> >> >> >>`,
    stream("", `${scans} BT /F 34 Tf 410 640 Td (Lease) Tj ET`),
    `<< /Subtype /Link /Rect [0 0 500 700] /Border [0 0 0] /A << /S /URI /URI (${address}) >> >>`,
    `<< /Subtype /Widget /FT /Tx /T (name) /Rect [10 500 200 530] /AA << /F ${script} >> /A << /S /SubmitForm /F (${address}) >> >>`,
    ...SCANS.map(([filter, data]) => stream(`/Subtype /Image /Width 8 /Height 8 /ColorSpace /DeviceGray /Filter ${filter}`, atob(data))),
    ...Array<string>(pages).fill(page),
  ];
  return fileOf(objects, trailer);
}

/** Each page has one of these texts. */
export function pdfWithTexts(texts: string[]): Buffer {
  const kids = texts.map((_, at) => `${2 * at + 3} 0 R`).join(" ");
  return fileOf([
    "<< /Type /Catalog /Pages 2 0 R >>",
    `<< /Type /Pages /Count ${texts.length} /Kids [${kids}] /MediaBox [0 0 500 700]
      /Resources << /Font << /F << /Subtype /Type1 /BaseFont /Times-Bold >> >> >> >>`,
    ...texts.flatMap((text, at) => [
      `<< /Type /Page /Parent 2 0 R /Contents ${2 * at + 4} 0 R >>`,
      stream("", `BT /F 20 Tf 40 640 Td (${text}) Tj ET`),
    ]),
  ]);
}

function stream(head: string, content: string): string {
  return `<< ${head} /Length ${content.length} >>\nstream\n${content}\nendstream`;
}

function fileOf(objects: string[], trailer = ""): Buffer {
  let text = "%PDF-1.7\n";
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [at, object] of objects.entries()) {
    table += `${String(text.length).padStart(10, "0")} 00000 n \n`;
    text += `${at + 1} 0 obj\n${object}\nendobj\n`;
  }
  const end = `trailer\n<< /Size ${objects.length + 1} /Root 1 0 R ${trailer} >>\nstartxref\n${text.length}\n%%EOF\n`;
  return Buffer.from(text + table + end, "latin1");
}

/** An expression for a browser. For the five squares and the blank place below them, it says whether the page has black pixels there. */
export function inkOf(page: number): string {
  return `(() => {
    const canvas = document.querySelector('[aria-label="Page ${page}"] canvas');
    const side = canvas?.width / 5;
    const pixels = (at) => canvas.getContext("2d").getImageData((at % 5) * side, at < 5 ? 0 : 3 * side, side, side).data;
    return side > 0 && [0, 1, 2, 3, 4, 5].map((at) => pixels(at).some((value, part) => part % 4 === 0 && value < 50));
  })()`;
}

export const ALL_INK = [true, true, true, true, true, false];
