/** Staying unlocked in a tab. */

export const stay = {
  title: "This tab",
  choice: "Stay unlocked in this tab",
  why:
    "A reload keeps your vault open. It locks after 15 minutes without input. " +
    "Press “Lock” before you hand this device over: closing the tab is not always enough.",
  offer: "Stay unlocked when this tab reloads?",
  offerWhy: "Your vault still locks after 15 minutes without input. Choose this only on a device of your own.",
  accept: "Stay unlocked",
  decline: "Keep asking",
  isOn: "This tab stays unlocked. You can change that under Protection.",
};
