// What this browser remembers: the language, the theme and the student's answers.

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
const query = new URLSearchParams(location.search)
const language = query.get('lang') ?? stored('brokerscope.language') ?? navigator.language

export const look = {
  language: language.startsWith('zh') ? 'zh' : 'en',
  isSlide: query.has('embed'),
  theme: query.get('theme') ?? stored('brokerscope.theme') ?? (prefers('color-scheme: dark') ? 'dark' : 'light'),
  reducesMotion: prefers('reduced-motion: reduce'),
}

export function changeLook(key: 'language' | 'theme', value: string): void {
  look[key] = value
  store(`brokerscope.${key}`, value)
}

export function say(english: string, chinese: string): string {
  return look.language === 'zh' ? chinese : english
}
