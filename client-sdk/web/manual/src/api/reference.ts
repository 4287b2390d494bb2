/** The API reference of one SDK, as Markdown. */
export interface ApiReference {
  /** The pages, by their paths from docs/reference/ on. */
  readonly pages: ReadonlyMap<string, string>;
  /** A section with the links to them. */
  readonly contents: string;
}
