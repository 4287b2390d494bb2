/** Runs `work`, and then disposes the resource, also after a failure. */
export async function using<R extends { dispose(): void }, T>(resource: R, work: (resource: R) => Promise<T>): Promise<T> {
  try {
    return await work(resource);
  } finally {
    resource.dispose();
  }
}
