// What the user has changed, kept across a reload and for the next visit. A tab reloads its own
// sandbox, and a new tab continues the one that was changed last.

import { store, stored } from './preferences.js'
import type { AuditFile, Place } from './protocol.js'

const sandboxKey = 'brokerscope.sandbox'
/** Release 0.3.0 has kept its continued sandbox here, with the title as `continues`. */
const documentKey = 'brokerscope.continued'
const draftKey = 'brokerscope.drafts'
const keptMax = 20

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

export type KeptDocument = Place & { continues: string, changedAt?: number }

function keptList<Entry>(key: string): Entry[] {
  try {
    // An earlier release has kept a single document.
    return [JSON.parse(stored(key) ?? '[]') as Entry | Entry[]].flat() as Entry[]
  } catch {
    return []
  }
}

/** The newest comes first. If the storage is full, the oldest go. */
function storeList<Entry>(key: string, entries: Entry[]): void {
  for (let count = Math.min(entries.length, keptMax); ; --count) {
    if (store(key, JSON.stringify(entries.slice(0, count))) || count <= 1) return
  }
}

/** The documents that the user has changed, with their titles. */
const keptDocuments = () => keptList<KeptDocument>(documentKey).filter(one => one?.text ?? one?.sandbox)

/** Whether `place` lacks comments of `before`, as a generated text does. It must not replace that. */
export function lacksComments(place: Place, before?: Place): boolean {
  const count = (one?: Place) => (one?.subject ?? one?.text ?? '').split('#').length
  return count(place) < count(before)
}

/** `before` is the place that it was changed from, whose entry it replaces. */
export function storeDocument(place: Place, title: string, before?: Place): void {
  const own = (one?: Place) => one?.subject ?? one?.text ?? one?.sandbox
  const entry = place.subject ? { text: place.subject, variant: place.subjectVariant } : place
  const others = keptDocuments().filter(one => own(one) !== own(before) && own(one) !== own(place))
  // After a reload, a minimized run does not know the title of the user's document.
  const earlier = place.subject ? keptDocuments().find(one => own(one) === own(before)) : undefined
  storeList(documentKey, [{ ...entry, continues: earlier?.continues ?? title, changedAt: Date.now() }, ...others])
}

interface Draft { base: string, text: string, title?: string, changedAt?: number }

/** What was typed into the editor of the text `base`, and has not run. */
export const keptDraft = (base: string) => keptList<Draft>(draftKey).find(one => one?.base === base)?.text

export function storeDraft(base: string, text: string, title = ''): void {
  if (text === (keptDraft(base) ?? base)) return
  const others = keptList<Draft>(draftKey).filter(one => one?.base !== base)
  storeList(draftKey, text === base ? others : [{ base, text, title, changedAt: Date.now() }, ...others])
}

/** All that can be continued, the newest first. A draft returns when its base is opened. */
export function keptWork(): KeptDocument[] {
  const documents = keptDocuments()
  const drafts = keptList<Draft>(draftKey).filter(one => one?.title && !documents.some(({ text }) => text === one.base))
  return [...documents, ...drafts.map(({ base, title = '', changedAt }) => ({ text: base, continues: title, changedAt }))]
    .sort((one, other) => (other.changedAt ?? 0) - (one.changedAt ?? 0))
}

const inTab = new Map<string, unknown>()

/** What only this tab keeps. Storage can be full or forbidden, and then it lasts as long as the page. */
function tabValue<Value>(key: string) {
  return {
    get(): Value | undefined {
      try {
        return (inTab.has(key) ? inTab.get(key) : JSON.parse(sessionStorage.getItem(key) ?? '')) as Value
      } catch {
        return undefined
      }
    },
    set(value?: Value): void {
      inTab.set(key, value)
      try {
        sessionStorage.setItem(key, JSON.stringify(value))
      } catch {
        // It is in memory.
      }
    },
  }
}

/** They can hold passwords. */
export const auditFiles = tabValue<AuditFile[]>('brokerscope.audit')
/** The value of each choice, by its verb. */
export const auditChoices = tabValue<Record<string, unknown>>('brokerscope.audit-choices')
/** What was typed over the value `base` of a setting at that address, and not applied. */
export const typedSetting = tabValue<{ address: string, id: string, base: string, text: string }>('brokerscope.setting')
