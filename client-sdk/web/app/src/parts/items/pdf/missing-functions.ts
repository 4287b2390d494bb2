/**
 * Adds what pdf.js calls, and Safari before 17.4 lacks. Its build for older browsers brings neither. The frame and its worker get this
 * function as text, so it must use nothing from outside.
 */
export function addMissingFunctions(): void {
  function add(owner: object, name: string, value: unknown): void {
    if (!(name in owner)) {
      Object.defineProperty(owner, name, { value, writable: true, configurable: true });
    }
  }
  add(Promise, "withResolvers", () => {
    const resolvers = {};
    const promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
    return { promise, ...resolvers };
  });
  // pdf.js uses it only to shorten a buffer that it then drops.
  add(ArrayBuffer.prototype, "transferToFixedLength", function (this: ArrayBuffer, length: number) {
    return this.slice(0, length);
  });
}
