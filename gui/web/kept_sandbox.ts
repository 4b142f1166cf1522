// What the user has changed, kept across a reload and for the next visit. A tab reloads its own
// sandbox, and a new tab continues the one that was changed last.

import type { Place } from './protocol.js'

const sandboxKey = 'brokerscope.sandbox'
/** Release 0.3.0 has kept its continued sandbox here, with the title as `continues`. */
const documentKey = 'brokerscope.continued'

/** Storage can be full or forbidden. The sandbox then lasts as long as the page. */
let inMemory: Place | undefined

export function keptSandbox(): Place | undefined {
  try {
    const place = inMemory ??
      JSON.parse(sessionStorage.getItem(sandboxKey) ?? localStorage.getItem(sandboxKey) ?? '') as Place
    return place.sandbox && (inMemory || !place.isUntouched) ? place : undefined
  } catch {
    return undefined
  }
}

/** `isChange`: the user has just changed it. Otherwise, only its clock has moved. */
export function keepSandbox(place: Place, isChange: boolean): void {
  inMemory = place
  try {
    const text = JSON.stringify(place)
    const isLatest = isChange || sessionStorage.getItem(sandboxKey) === localStorage.getItem(sandboxKey)
    sessionStorage.setItem(sandboxKey, text)
    if (isLatest) localStorage.setItem(sandboxKey, text)
  } catch {
    // It is in memory.
  }
}

/** For this page only, after the sandbox has made the engine fail. */
export function ignoreKept(): void {
  inMemory = {}
}

/** The document that was changed last, with its title. */
export function keptDocument(): Place & { continues: string } | undefined {
  try {
    const place = JSON.parse(localStorage.getItem(documentKey) ?? '') as Place & { continues: string }
    return place.text ? place : undefined
  } catch {
    return undefined
  }
}

export function storeDocument(place: Place, title: string): void {
  try {
    localStorage.setItem(documentKey, JSON.stringify({ ...place, continues: title }))
  } catch {
    // The address has it.
  }
}
