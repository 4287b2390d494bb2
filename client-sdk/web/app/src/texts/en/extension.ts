/** The browser extension. */

export const extension = {
  title: "Browser extension",
  why:
    "Somebody who breaks into this website could change the app, and take your key. " +
    "With the extension, the app runs from your own computer.",
  notOnPhones: "Install it on each computer that you use. There is none for phones.",
  get: (browsers: string) => `Get it for ${browsers}`,
  inside:
    "You are using the extension. This app runs from your own computer, and takes no code from the website. " +
    "You trust its publisher instead.",
  button: "To be sure that you are in the extension, always open the app with the extension's button in your browser's toolbar.",
  earlier: "If you have used the website before, it has seen your key.",
  newKey: "Get a new key",
  replacement: {
    title: "Get a new key",
    lead: "The website may have seen your key. Replace the key here, and then use only the extension.",
    done: "You have a new key",
    left: "The former key no longer works. This cannot take back what the website has seen.",
  },
  newPasskey: "Add a passkey for the extension",
  newPasskeyWhy:
    "You made this passkey at the website, so the website can ask for it too. Add a new one here. " +
    "Then remove the former one, unless your phone needs it.",
  addPasskey: "Add it now",
  passkeyOfExtension: "Works only in the extension",
  passkeyOfHost: "Made at the website, which can ask for it too",
  onSheet:
    "Safest: on a computer, install this browser extension first, and type the code there. Any other way shows the code to the website.",
};
