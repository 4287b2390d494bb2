import type * as english from "../en/arrivals.js";

export const arrivals: typeof english.arrivals = {
  title: "Neu für Sie",
  shares: (who, what) => [who, " teilt „", what, "“ mit Ihnen."],
  sharesSomething: (who) => [who, " teilt etwas mit Ihnen."],
  asks: (who, what) => [who, " bittet Sie um „", what, "“."],
  more: (count) => `Und ${count} mehr.`,
  show: "Ansehen",
  dismiss: "Ausblenden",
  introduced: "Jemand möchte Ihr Kontakt werden",
  introducedAdvice: "Wenn Sie jemandem Ihren Link gegeben haben, fragen Sie nach der Zahl, die seine App zeigt.",
  enterNumber: "Zahl eingeben",
};
