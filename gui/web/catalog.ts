// The pages that list things: the scenario library and the glossary, and the parts of such pages.

import type { App } from './app.js'
import type { Page } from './page.js'
import { button, fill, h } from './dom.js'
import { keptDocuments } from './kept_work.js'
import { look, say } from './preferences.js'
import type { ScenarioCard, Term } from './protocol.js'

export function listPage(title: string, lead: string, ...content: (Node | false)[]): Page {
  document.title = `${title} · Brokerscope`
  const heading = [h('h1', '', title), h('p', 'lead', lead)]
  return { element: h('main', 'list', h('div', '', ...heading, ...content)) }
}

export function searchBox(placeholder: string, onchange: (text: string) => void): HTMLInputElement {
  const input = h('input', { type: 'search', placeholder, ariaLabel: placeholder })
  input.oninput = () => onchange(input.value.trim())
  return input
}

export function section(title: string, lead: string, cards: HTMLElement[]): HTMLElement {
  return h('section', '', h('h2', '', title), lead && h('p', 'quiet', lead),
    h('div', 'cards', ...cards))
}

export const nothingFound = () => h('p', 'quiet', say('Nothing matches your search.'))
export const linkTo = (key: string, id: string) => `#${key}=${encodeURIComponent(id)}`

const whenText = (time?: number) => time ? ` · ${new Date(time).toLocaleString(look.language)}` : ''

export async function libraryPage(app: App): Promise<Page> {
  const { scenarios } = await app.remote.call<{ scenarios: ScenarioCard[] }>({ do: 'library' })
  const card = ({ id, title, summary }: ScenarioCard) =>
    h('a', { className: 'card', href: linkTo('scenario', id) },
      h('b', '', title), h('span', '', summary), h('small', '', id))
  const list = h('div')
  const search = (text: string) => {
    const wanted = text.toLowerCase().split(/\s+/)
    const found = scenarios.filter(one =>
      wanted.every(word => Object.values(one).join(' ').toLowerCase().includes(word)))
    fill(list, found.length === 0 && nothingFound(),
      ...[...new Set(found.map(one => one.group))].map(group =>
        section(group, '', found.filter(one => one.group === group).map(card))))
  }
  search('')
  return listPage(say('Library'),
    say('Each scenario reproduces one behavior or incident. Play it, add your own faults, and ' +
      'have the result explained.'),
    h('div', 'row', searchBox(say('Search scenarios'), search),
      ...keptDocuments().map(({ continues, changedAt, text, variant, at, shows }) =>
        button(say('Continue: ') + continues + whenText(changedAt), () => void app.go({ text, variant, at, shows })))), list)
}

export async function glossaryPage(app: App): Promise<Page> {
  const { terms } = await app.remote.call<{ terms: Term[] }>({ do: 'glossary' })
  return listPage(say('Glossary'),
    say('The terms of the course, in the order in which you meet them.'),
    h('dl', '', ...terms.flatMap(({ name, text }) => [h('dt', '', name), h('dd', '', text)])))
}
