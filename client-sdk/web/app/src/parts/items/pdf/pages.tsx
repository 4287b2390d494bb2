import { ZoomIn, ZoomOut } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useTexts } from "../../../page/language.js";
import { IconButton } from "../../../ui/button.js";
import type { Answer, Sandbox } from "./sandbox.js";

const ZOOMS = [1, 1.5, 2, 3, 4];
const MOST_PAGES = 2000;

/** A screen reader need not scroll, so these pages get their text at once. Later ones get it when they are drawn. */
const PAGES_TO_READ = 200;

/** A page is drawn again only if its width changes by about this many pixels. */
const WIDTH_STEP = 200;

export interface OpenPdf {
  readonly sandbox: Sandbox;
  readonly pages: number;
  /** That of the first page. It stands for each page that is not drawn yet. */
  readonly shape: number;
}

/** The pages, one below the other. At first they are as wide as the screen allows. */
export function Pages({ name, pdf }: { name: string; pdf: OpenPdf }): ReactNode {
  const t = useTexts().preview;
  const [view, setView] = useState<HTMLElement | null>(null);
  const [viewWidth, setViewWidth] = useState(0);
  const [step, setStep] = useState(0);
  const zoom = ZOOMS[step] ?? 1;
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => setViewWidth(entry?.contentRect.width ?? 0));
    if (view) {
      observer.observe(view);
    }
    return () => observer.disconnect();
  }, [view]);

  /** The middle of the upper edge stays where it is. */
  function zoomTo(next: number): void {
    if (view && next in ZOOMS) {
      const [across, down] = [(view.scrollLeft + view.clientWidth / 2) / view.scrollWidth, view.scrollTop / view.scrollHeight];
      flushSync(() => setStep(next));
      view.scrollTo(across * view.scrollWidth - view.clientWidth / 2, down * view.scrollHeight);
    }
  }

  const width = Math.ceil((viewWidth * zoom * Math.max(devicePixelRatio, 1.5)) / WIDTH_STEP) * WIDTH_STEP;
  return (
    <div className="pdf">
      <div className="pdf-tools muted small">
        <span>{pdf.pages > MOST_PAGES ? t.firstPages(MOST_PAGES, pdf.pages) : t.pages(pdf.pages)}</span>
        <IconButton icon={ZoomOut} label={t.zoomOut} aria-disabled={step === 0} onPress={() => zoomTo(step - 1)} />
        <output aria-live={step === 0 ? "off" : undefined}>{zoom * 100}&nbsp;%</output>
        <IconButton icon={ZoomIn} label={t.zoomIn} aria-disabled={step === ZOOMS.length - 1} onPress={() => zoomTo(step + 1)} />
      </div>
      <div ref={setView} className="pdf-view" role="document" aria-label={name} tabIndex={0}>
        <div style={{ width: `${zoom * 100}%` }}>
          {view &&
            Array.from({ length: Math.min(pdf.pages, MOST_PAGES) }, (_, at) => (
              <Page key={at} pdf={pdf} number={at + 1} width={width} view={view} />
            ))}
        </div>
      </div>
    </div>
  );
}

/** It has pixels only while it is in the view, or near it. */
function Page({ pdf, number, width, view }: { pdf: OpenPdf; number: number; width: number; view: HTMLElement }): ReactNode {
  const t = useTexts().preview;
  const sheet = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const [isNear, setIsNear] = useState(false);
  const [drawn, setDrawn] = useState<{ shape: number } | "failed">();
  const [read, setRead] = useState<Answer>();
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setIsNear(entries.at(-1)?.isIntersecting ?? false), {
      root: view,
      rootMargin: "100% 0px",
    });
    if (sheet.current) {
      observer.observe(sheet.current);
    }
    return () => observer.disconnect();
  }, [view]);
  useEffect(() => {
    if (!isNear || width === 0) {
      return undefined;
    }
    const wanted = new AbortController();
    void pdf.sandbox.draw(number, width, wanted.signal).then((answer) => {
      if (answer.kind === "drawn") {
        paint(canvas.current, answer.picture);
        setDrawn({ shape: answer.shape });
      } else if (!wanted.signal.aborted) {
        setDrawn("failed");
      }
    });
    return () => wanted.abort();
  }, [pdf, number, width, isNear]);
  const needsText = number <= PAGES_TO_READ || drawn !== undefined;
  useEffect(() => void (needsText && pdf.sandbox.read(number).then(setRead)), [pdf, number, needsText]);
  const { shape } = typeof drawn === "object" ? drawn : pdf;
  const textOf = (answer: Answer): string => (answer.kind === "text" ? answer.text.trim() || t.noText : t.brokenPage);
  const text = read ? textOf(read) : !needsText && t.unread;
  return (
    <div ref={sheet} className="pdf-page" role="group" aria-label={t.page(number)} style={{ aspectRatio: 1 / shape }}>
      {isNear && <canvas ref={canvas} width={0} height={0} aria-hidden />}
      {drawn === "failed" ? <p>{t.brokenPage}</p> : <bdi className="unseen">{text}</bdi>}
    </div>
  );
}

function paint(canvas: HTMLCanvasElement | null, picture: ImageBitmap): void {
  if (canvas) {
    Object.assign(canvas, { width: picture.width, height: picture.height }).getContext("2d")?.drawImage(picture, 0, 0);
  }
  picture.close();
}
