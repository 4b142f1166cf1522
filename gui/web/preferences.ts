// What this browser remembers: the language, the theme and the student's answers.

import { catalogs } from './messages.js'

/** Storage can be full or forbidden. The site then works, but remembers nothing. */
export function stored(key: string): string | null {
  try {
    return localStorage.getItem(key)
  } catch {
    return null
  }
}

export function store(key: string, value: string): boolean {
  try {
    localStorage.setItem(key, value)
    return true
  } catch {
    return false
  }
}

/** Recorded lesson pages use the same key, so a student keeps the answers given there. */
export const answersKey = 'brokerscope'

const prefers = (query: string) => matchMedia(`(prefers-${query})`).matches
const languages = Object.keys(catalogs)
const query = new URLSearchParams(location.search)
const language = query.get('lang') ?? stored('brokerscope.language') ?? navigator.language

export const look = {
  language: languages.find(code => language.split(/[-_]/)[0] === code) ?? 'en',
  isSlide: query.has('embed'),
  theme: query.get('theme') ?? stored('brokerscope.theme') ?? (prefers('color-scheme: dark') ? 'dark' : 'light'),
  reducesMotion: prefers('reduced-motion: reduce'),
}

export function changeLook(key: 'language' | 'theme', value: string): void {
  look[key] = value
  store(`brokerscope.${key}`, value)
}

/** The language that the language button switches to. */
export const nextLanguage = () => languages[(languages.indexOf(look.language) + 1) % languages.length]

export const nameOfLanguage = (code: string) => catalogs[code].name

/** Translates a message, and fills in its `{}`, or its `{0}` and `{1}`, as the engine does. */
export function say(english: string, ...values: (string | number)[]): string {
  let next = 0
  return (catalogs[look.language].messages[english] ?? english).replace(
    /\{(\d*)\}/g, (_, index: string) => String(values[index === '' ? next++ : Number(index)]))
}
