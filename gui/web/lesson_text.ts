// A lesson's texts and tables as elements.

import type { App } from './app.js'
import { showDialog } from './dialogs.js'
import { h } from './dom.js'
import { say } from './preferences.js'
import type { Lesson, Line, Runs, Term } from './protocol.js'

async function showTerm(app: App, id: string): Promise<void> {
  const { terms } = await app.remote.call<{ terms: Term[] }>({ do: 'glossary' })
  const term = terms.find(one => one.id === id)
  if (term) showDialog(term.name, h('p', '', term.text))
}

export function words(app: App, runs: Runs): (Node | string)[] {
  return runs.map(({ text, term }) => {
    const onclick = (event: Event) => {
      event.preventDefault()
      showTerm(app, term).catch(app.report)
    }
    return term ? h('a', { href: '#glossary', className: 'term', onclick }, text) : text
  })
}

export function lines(app: App, all: Line[]): HTMLElement[] {
  return all.map(line =>
    h('p', '', ...line.flatMap(({ runs, tone }) => [h('span', tone, ...words(app, runs)), ' '])))
}

export function figures(rows: Lesson['figures']): HTMLElement | false {
  if (rows.length === 0) return false
  const hasFactor = rows.some(row => row.factor)
  const heads = hasFactor
    ? ['', say('before'), say('now'), '']
    : [say('final result'), say('left'), say('right')]
  return h('table', '',
    h('tr', '', ...heads.map(text => h('th', '', text))),
    ...rows.map(({ name, first, second, factor }) => h('tr', '',
      h('td', '', name), h('td', '', first), h('td', 'strong', second),
      hasFactor && h('td', 'strong', factor))))
}
