export const stay = {
  title: "This tab",
  choice: "Stay unlocked in this tab",
  why: "A reload keeps your vault open. It still locks after 15 minutes without input. Until then, anybody who has this device can open it.",
  offer: "Stay unlocked when this tab reloads?",
  offerWhy: "Your vault still locks after 15 minutes without input. Choose this only on a device of your own.",
  accept: "Stay unlocked",
  decline: "Keep asking",
  isOn: "This tab stays unlocked. You can change that under Protection.",
};
