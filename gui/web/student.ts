// What the student says about themselves: a name, an ID and a track.

import type { App } from './app.js'
import { answersKey, store } from './preferences.js'

/** Returns the answer file. */
export async function describeStudent(
  app: App, fields: { name?: string, student?: string, track?: string, startsAfresh?: boolean },
): Promise<string> {
  const { text } = await app.remote.call<{ text: string }>({ do: 'answers', ...fields })
  store(answersKey, text)
  return text
}

/** Adds the answers that were saved on another device. False if `saved` is no answer file. */
export async function addSavedAnswers(app: App, saved: string): Promise<boolean> {
  const { text } = await app.remote.call<{ text?: string }>({ do: 'answers', saved })
  if (text) store(answersKey, text)
  return text !== undefined
}
