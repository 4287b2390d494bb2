import type { ReactNode } from "react";
import { createRoot } from "react-dom/client";
import { carryProblems } from "./bridge/carry-problems.js";
import { cacheFiles, fetchPatiently } from "./bridge/loading.js";
import { type Problem, problemOf } from "./bridge/problem.js";
import { accentsOf } from "./page/accent.js";
import { missingParts } from "./page/browser.js";
import { keepClicksOnTarget } from "./page/clicks.js";
import { prepareWorker } from "./page/engine-worker.js";
import { startEngine, stopEngine, unsavedNow } from "./page/engine.js";
import { keepFocus } from "./page/focus.js";
import { startLanguage } from "./page/language.js";
import { untilLoaded } from "./page/loading.js";
import { isForOtherTab, Login } from "./page/login.js";
import { followSheetRoute, takeSheetLinks } from "./page/sheet-route.js";
import { forgetPlace, SiteContext } from "./page/site.js";
import { inheritTabRecord } from "./page/tab-record.js";
import { carryOverReloads } from "./page/unsaved.js";
import { App } from "./screens/app.js";
import { AppStopped, ErrorBoundary } from "./screens/app-stopped.js";
import { NotLoaded } from "./screens/not-loaded.js";
import { parseSettings, type Settings } from "./settings/settings.js";
import "./ui/base.css";
import "./ui/controls.css";
import "./ui/layout.css";

Object.assign(globalThis, { beforeImport: (files: string[]) => untilLoaded(() => cacheFiles(files)) });
takeSheetLinks();
keepClicksOnTarget();
keepFocus();

const root = createRoot(document.getElementById("app") ?? document.body);
show(null);

// No screen is drawn before the catalogue is there, not even a failure. So none changes its language under the person's eyes.
const catalogue = startLanguage(stop);
void Promise.allSettled([catalogue, start()]).then(([language, screen]) => {
  if (language.status === "rejected") {
    stop(language.reason);
  } else if (screen.status === "rejected") {
    stop(screen.reason);
  } else {
    show(screen.value);
  }
});

function show(screen: ReactNode): void {
  root.render(
    <>
      <NotLoaded />
      {screen}
    </>,
  );
}

function stop(thrown: unknown): void {
  stopEngine();
  show(<AppStopped thrown={thrown} />);
}

/** Returns the first screen. */
async function start(): Promise<ReactNode> {
  const missing = missingParts();
  if (missing.length > 0) {
    const { UnfitBrowser } = await import("./screens/unfit-browser.js");
    return <UnfitBrowser missing={missing} />;
  }
  prepareWorker();
  const [settings] = await Promise.all([loadSettings(), inheritTabRecord()]);
  if (settings.packaged) {
    await prepareExtension();
  }
  const { light, dark } = accentsOf(settings.accent);
  document.documentElement.style.setProperty("--accent-on-light", light);
  document.documentElement.style.setProperty("--accent-on-dark", dark);

  const login = new Login(settings);
  carryProblems(({ isLoginRefused }) => isLoginRefused && void login.noteRefusal());
  const { isAnswered } = login;
  const refusal: Problem | undefined = isAnswered ? await login.finish().then(() => undefined, problemOf) : undefined;
  const user = await login.user();
  login.onChange(() => void reloadIfAnother(login, user?.subject));
  if (user && !isForOtherTab()) {
    carryOverReloads(user.subject, unsavedNow);
    startEngine(settings, user);
  }
  if (settings.custodians) {
    followSheetRoute(settings, user);
  }
  return (
    <SiteContext value={{ settings, login, user }}>
      <ErrorBoundary>
        <App isAnswered={isAnswered} refusal={refusal} />
      </ErrorBoundary>
    </SiteContext>
  );
}

async function prepareExtension(): Promise<void> {
  // Any site can frame an extension's page, and could then lead the person's clicks.
  if (top !== self) {
    throw new Error("the app does not run inside another page");
  }
  const [{ untilSitesAreAllowed }] = await Promise.all([import("./screens/allow-sites.js"), catalogue]);
  await untilSitesAreAllowed(show);
}

async function loadSettings(): Promise<Settings> {
  const response = await untilLoaded(() => fetchPatiently("settings.json", () => true));
  if (!response.ok) {
    throw new Error(`settings.json: the web server answered with status ${response.status}`);
  }
  return parseSettings(await response.json());
}

/** Another tab has signed out, or has signed in somebody else. Nothing of this person may stay on the screen. */
async function reloadIfAnother(login: Login, subject: string | undefined): Promise<void> {
  if ((await login.user())?.subject !== subject) {
    stopEngine();
    // Without a screen, nothing makes the browser ask about leaving. The person could refuse, and keep a dead page.
    root.unmount();
    if (subject !== undefined) {
      forgetPlace();
    }
    location.reload();
  }
}
