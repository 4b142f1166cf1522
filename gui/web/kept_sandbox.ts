// The user's own sandbox, kept across a reload and for the next visit. A tab reloads its own, and a
// new tab continues the one that was changed last.

import type { Place } from './protocol.js'

const key = 'brokerscope.sandbox'

export function keptSandbox(): Place | undefined {
  try {
    const place = JSON.parse(sessionStorage.getItem(key) ?? localStorage.getItem(key) ?? '') as Place
    return place.sandbox && !place.isUntouched ? place : undefined
  } catch {
    return undefined
  }
}

/** `isChange`: the user has just changed it. Otherwise, only its clock has moved. */
export function keepSandbox(place: Place, isChange: boolean): void {
  try {
    const text = JSON.stringify(place)
    const isLatest = isChange || sessionStorage.getItem(key) === localStorage.getItem(key)
    sessionStorage.setItem(key, text)
    if (isLatest) localStorage.setItem(key, text)
  } catch {
    // Storage can be full or forbidden. The sandbox then lasts as long as the page.
  }
}
