// .packaging/web/messages.py writes this module from the catalogs in sim/language.

export interface Catalog {
  /** What the language calls itself. */
  name: string
  /** The translations of the page's own messages, by their English text. */
  messages: Record<string, string | undefined>
}

/** By language code, with English first. */
export const catalogs: Record<string, Catalog>
