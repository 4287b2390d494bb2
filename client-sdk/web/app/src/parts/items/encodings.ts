/** Reads a text file. Only a byte-order mark or valid UTF-8 tells the encoding; anything else is a guess. Pure. */

/** For each older encoding, the usual letters beyond ASCII of its languages. Of two encodings that fit equally well, the first wins. */
export const ENCODINGS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "windows-1252": { de: "äöüß", fr: "àâçéèêëîïôùûœ", es: "áéíóúñü¿¡", pt: "áâãàçéêíóôõú", it: "àèéìòù", sv: "åäöé", da: "åæøé" },
  "windows-1250": { pl: "ąćęłńóśźż", cs: "áčďéěíňóřšťúůýž", sk: "áäčďéíľňóôšťúýž", hu: "áéíóöőúüű", hr: "čćđšž", ro: "ăâîşţ" },
  "iso-8859-2": { pl: "ąćęłńóśźż", cs: "áčďéěíňóřšťúůýž" },
  "windows-1254": { tr: "çğıİöşü" },
  "windows-1257": { lt: "ąčęėįšųūž", lv: "āčēģīķļņšūž" },
  "windows-1251": { ru: "оеаинтсрвлкмдпуяыь", uk: "оаниівтерсклудмпяз" },
  "koi8-r": { ru: "оеаинтсрвлкмдпуяыь" },
  ibm866: { ru: "оеаинтсрвлкмдпуяыь" },
  "windows-1253": { el: "αοιετσνηυρπκμλάέίόή" },
  "windows-1255": { he: "יוהלארתבמשנעםדקח" },
  "windows-1256": { ar: "اليمونرتبةعدهسفقكأ" },
  "windows-874": { th: "านรอกเงมยลวดทสตะป\u0e48\u0e49\u0e31\u0e35\u0e34" },
  gb18030: { zh: "的一是不了在人有我他这个们中来上大为和国地到以说时要就出会可也你对生能年月日用名号" },
  big5: { zh: "的一是不了在人有我他這個們中來上大為和國地到以說時要就出會可也你對生能年月日用名號" },
  shift_jis: { ja: "ぁ-ヿ" },
  "euc-jp": { ja: "ぁ-ヿ" },
  "euc-kr": { ko: "이다는의에을를하가고지서한로기은사니습수시자리도어대있인정일" },
  macintosh: { de: "äöüß", fr: "àâçéèêëîïôùûœ" },
  ...{ "utf-8": {}, "utf-16le": {}, "utf-16be": {} },
};

const MARKS = { "utf-8": [0xef, 0xbb, 0xbf], "utf-16le": [0xff, 0xfe], "utf-16be": [0xfe, 0xff] };

/** A guess looks at so many bytes, from the first one beyond ASCII on. */
const SAMPLE = 4096;

/** All languages use these signs. */
const SIGNS = /[\u00a0„“”‘’«»–—…€£§°]/g;

export type DecodedText = Readonly<{ text: string; encoding: string; isGuessed: boolean }>;

export function readText(bytes: Uint8Array): DecodedText {
  const marked = Object.entries(MARKS).find(([, mark]) => mark.every((byte, at) => byte === bytes[at]))?.[0];
  const encoding = marked ?? guess(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  const isKnown = marked !== undefined || encoding === "utf-8";
  const looksWrong = Array.from(text).some((letter) => letter === "\ufffd" || isControl(letter.charCodeAt(0)));
  return { text, encoding, isGuessed: !isKnown || looksWrong };
}

function guess(bytes: Uint8Array): string {
  const asUtf8 = new TextDecoder().decode(bytes);
  const broken = count(asUtf8, /\ufffd/g);
  const [even = 0, odd = 0] = [0, 1].map((side) => bytes.filter((byte, at) => at % 2 === side && isControl(byte)).length);
  const hasWideAscii = asUtf8.includes("\r\0\n") || (broken > 0 && bytes.length % 2 === 0 && bytes.includes(0));
  if (Math.max(even, odd) > bytes.length / 4 || hasWideAscii) {
    const blanks = (encoding: string): number => count(new TextDecoder(encoding).decode(bytes), /\s/g);
    return even + blanks("utf-16be") > odd + blanks("utf-16le") ? "utf-16be" : "utf-16le";
  }
  // A file that was cut off, or got a stray byte, is still UTF-8.
  if (count(asUtf8, /\P{ASCII}/gu) >= 3 * broken) {
    return "utf-8";
  }
  const first = bytes.findIndex((byte) => byte > 0x7f);
  const sample = bytes.subarray(Math.max(0, first - 1), first + SAMPLE);
  const fits = Object.keys(ENCODINGS).map((encoding) => ({ encoding, fit: fitOf(sample, encoding) }));
  return fits.reduce((best, next) => (next.fit > best.fit ? next : best)).encoding;
}

/** The share of usual letters and signs among the characters beyond ASCII, in the language that fits best. */
function fitOf(sample: Uint8Array, encoding: string): number {
  // As a stream, the sample may end within a character.
  const text = new TextDecoder(encoding).decode(sample, { stream: true });
  const usual = Object.values(ENCODINGS[encoding] ?? {}).map((letters) => {
    // A Latin letter stands near an ASCII letter. A letter of another script stands beside one of its kind.
    const [neighbour, gap] = /\p{Script=Latin}/u.test(letters) ? ["[a-zA-Z]", "\\p{L}?"] : ["[^\\0-\\x7f]", ""];
    const pattern = `(?<=${neighbour}${gap})[${letters}]|[${letters}](?=${gap}${neighbour})`;
    // Capitals are rarer, so they count half.
    return (count(text, new RegExp(pattern, "gu")) + count(text, new RegExp(pattern, "giu"))) / 2;
  });
  const [all, impossible] = [count(text, /\P{ASCII}/gu), count(text, /[\x80-\x9f\ufffd]/g)];
  // East Asian texts have few usual letters. But their bytes form valid pairs, which adds up to a half.
  const paired = 1 - all / sample.filter((byte) => byte > 0x7f).length;
  return (Math.max(...usual) + count(text, SIGNS) - 10 * impossible) / all + paired;
}

/** A text has none of these, except in UTF-16. There, most alphabets have one in every other byte. */
function isControl(code: number): boolean {
  return code < 0x09 || (code > 0x0d && code < 0x20);
}

function count(text: string, pattern: RegExp): number {
  return text.match(pattern)?.length ?? 0;
}
