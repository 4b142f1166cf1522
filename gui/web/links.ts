// A place as the fragment of a URL, which a browser never sends to the server.
//
//   #lesson=once-or-twice&step=4      #scenario=group-basics&at=5000000000      #text=PACKED&at=…

import { say } from './preferences.js'
import type { Place } from './protocol.js'

const plainKeys = ['lesson', 'scenario', 'variant', 'subjectVariant', 'shows', 'title', 'besideTitle'] as const
const numberKeys = ['step', 'at', 'live'] as const
/** Deflated, then in base64url. */
const packedKeys = ['sandbox', 'text', 'subject', 'beside'] as const
export const textBytesMax = 1 << 20

class TooLarge extends Error {
  constructor() {
    super(say('This link is too large: it may hold at most 1 MiB.'))
  }
}

async function pack(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer())
  const base64 = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Stops at the limit, because a short link can inflate to gigabytes. */
async function unpack(packed: string): Promise<string> {
  const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'))
  const reader = new Blob([Uint8Array.from(binary, sign => sign.charCodeAt(0))]).stream()
    .pipeThrough(new DecompressionStream('deflate-raw')).getReader()
  const chunks = []
  let size = 0
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    size += read.value.length
    if (size > textBytesMax) throw new TooLarge()
    chunks.push(read.value)
  }
  return new Blob(chunks).text()
}

export async function fragmentOf(place: Place): Promise<string> {
  const fields = new URLSearchParams()
  for (const key of plainKeys) if (place[key]) fields.set(key, place[key])
  for (const key of numberKeys) if (place[key] !== undefined) fields.set(key, String(place[key]))
  for (const key of packedKeys) if (place[key]) fields.set(key, await pack(place[key]))
  return '#' + (fields.toString() || 'sandbox')
}

/** A fragment that names nothing is the sandbox. Throws an error with a message for the user. */
export async function placeOf(fragment: string): Promise<Place> {
  if (fragment.length > textBytesMax) throw new TooLarge()
  const fields = new URLSearchParams(fragment.slice(1))
  const place: Place = {}
  try {
    for (const key of plainKeys) place[key] = fields.get(key) ?? undefined
    for (const key of numberKeys) {
      const digits = fields.get(key)
      if (digits !== null && !/^\d{1,15}$/.test(digits)) throw new RangeError()
      if (digits !== null) place[key] = Number(digits)
    }
    for (const key of packedKeys) {
      const packed = fields.get(key)
      if (packed) place[key] = await unpack(packed)
    }
  } catch (error) {
    if (error instanceof TooLarge) throw error
    throw new Error(say('This link is damaged. Check that all of it was copied.'), { cause: error })
  }
  return place.lesson || place.scenario || place.text || place.sandbox ? place : { sandbox: '' }
}
