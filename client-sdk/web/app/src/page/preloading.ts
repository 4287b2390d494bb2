import { createElement, type FunctionComponent, lazy, type ReactNode, useState } from "react";

/**
 * Returns a component that loads on demand, and a function that loads it ahead of time. React's `lazy` alone waits once even if the code is
 * there, and then keeps the fallback for 300 ms.
 */
export function preloadable<Props extends object>(
  load: () => Promise<FunctionComponent<Props>>,
): [component: FunctionComponent<Props>, preload: () => Promise<unknown>] {
  let loaded: FunctionComponent<Props> | undefined;
  const preload = async (): Promise<{ default: FunctionComponent<Props> }> => ({ default: (loaded ??= await load()) });
  const onDemand: FunctionComponent<Props> = lazy(preload);
  function Preloadable(props: Props): ReactNode {
    const [component] = useState(() => loaded ?? onDemand);
    return createElement(component, props);
  }
  return [Preloadable, preload];
}
