// What a page needs from the app around it.

import type { Place, Reply, Request } from './protocol.js'
import type { Remote } from './remote.js'

export interface App {
  readonly remote: Remote
  /** Sends a command to the engine's open page, and does what the reply asks for. */
  command(request: Request): Promise<void>
  /** Does what a reply of the engine asks for. */
  serve(reply: Reply): Promise<void>
  /** Opens a place and adds it to the history. */
  go(place: Place): Promise<void>
  /** The open document has changed. Its address follows, so that a reload loses nothing. */
  keepDocument(title: string): Promise<void>
  report(error: unknown): void
}
