/**
 * Makes a click end on the control where it began. Banners come when their servers answer, and push the screen down. If one came while the
 * mouse button was down, the click would be lost. A person can still cancel a click by moving the mouse away.
 */
export function keepClicksOnTarget(): void {
  const CONTROLS = "a, button, input[type=checkbox], input[type=radio], label, summary, [role=menuitem]";
  const STILL_PX = 8;
  let press: PointerEvent | undefined;
  let control: Element | null = null;

  function capture({ target }: MouseEvent): void {
    // A finger has left the screen before its `mousedown`.
    if (press?.pointerType === "mouse" && press.button === 0) {
      // A `select` opens its list at the press, also inside a label.
      control = target instanceof HTMLSelectElement ? null : (target as Element).closest(CONTROLS);
      control?.setPointerCapture(press.pointerId);
    }
  }
  function releaseIfMoved({ pointerId, clientX, clientY }: PointerEvent): void {
    if (press && control?.hasPointerCapture(pointerId) && Math.hypot(clientX - press.clientX, clientY - press.clientY) > STILL_PX) {
      control.releasePointerCapture(pointerId);
    }
  }
  addEventListener("pointerdown", (event) => (press = event), true);
  // React Aria's buttons release the pointer during `pointerdown`, so it is captured afterwards.
  addEventListener("mousedown", capture, true);
  addEventListener("pointermove", releaseIfMoved, true);
}
