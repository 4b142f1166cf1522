// What the student says about themselves: their ID, and the answers that they bring along.

import type { App } from './app.js'
import { answersKey, store } from './preferences.js'

/** Returns the answer file, and the student's name. */
export async function describeStudent(app: App, fields: { student?: string, startsAfresh?: boolean }) {
  const reply = await app.remote.call<{ text: string, name: string }>({ do: 'answers', ...fields })
  store(answersKey, reply.text)
  return reply
}

/** Adds the answers that were saved on another device. False if `saved` is no answer file. */
export async function addSavedAnswers(app: App, saved: string): Promise<boolean> {
  const { text } = await app.remote.call<{ text?: string }>({ do: 'answers', saved })
  if (text) store(answersKey, text)
  return text !== undefined
}
