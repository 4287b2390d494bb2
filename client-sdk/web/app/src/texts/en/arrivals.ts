/** The banners for what others have sent. */
import type { ReactNode } from "react";

export const arrivals = {
  title: "New for you",
  shares: (who: ReactNode, what: ReactNode): ReactNode[] => [who, " shares “", what, "” with you."],
  sharesSomething: (who: ReactNode): ReactNode[] => [who, " shares something with you."],
  asks: (who: ReactNode, what: ReactNode): ReactNode[] => [who, " asks you for “", what, "”."],
  more: (count: number) => `And ${count} more.`,
  show: "Show me",
  dismiss: "Dismiss",
  introduced: "Somebody wants to be your contact",
  introducedAdvice: "If you gave somebody your link, ask them for the number that their app shows.",
  enterNumber: "Enter their number",
};
