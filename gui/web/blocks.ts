// Lays out any page that the engine describes (sim/screen/page/page.h). A block keeps its element
// from one description to the next, so that the focus, typing and a click in progress survive.

import { h, setText } from './dom.js'
import { say } from './preferences.js'
import type { Block, Request, Row } from './protocol.js'

/** Gives `parent` one child for each item. A child stays as long as an item has its key. */
function reconcile<Item>(
  parent: HTMLElement, items: Item[], keyOf: (item: Item) => string,
  make: (item: Item) => HTMLElement, update: (element: HTMLElement, item: Item) => void,
): void {
  const unused = [...parent.children] as HTMLElement[]
  const children = items.map(item => {
    const key = keyOf(item)
    const kept = unused.findIndex(child => child.dataset.key === key)
    const child = kept < 0 ? make(item) : unused.splice(kept, 1)[0]
    child.dataset.key = key
    return child
  })
  for (const child of unused) child.remove()
  children.forEach((child, place) => {
    if (parent.children[place] !== child) parent.insertBefore(child, parent.children[place] ?? null)
    update(child, items[place])
  })
}

const makers: Partial<Record<Block['kind'], (block: Block) => HTMLElement>> = {
  text: () => h('p'),
  button: () => h('button', { type: 'button' }),
  fold: () => h('button', { type: 'button' }),
  entry: () => h('button', { type: 'button' }, h('small'), h('span')),
  choice: () => h('select'),
  progress: () => h('progress', { max: 1000 }),
  field: () => h('input'),
  filter: () => h('input'),
  toggle: () => h('label', '', h('input', { type: 'checkbox' }), h('span')),
  // The keyboard must reach a table that scrolls.
  table: ({ style }) => h('div', style === 'plain' ? '' : { tabIndex: 0 },
    h('p', 'quiet'), h('table', '', h('thead'), h('tbody'))),
}

function makeBlock(block: Block): HTMLElement {
  const { kind, id, tone, style } = block
  const element = makers[kind]?.(block) ?? h('div')
  element.className = [`is-${kind}`, tone, style].filter(Boolean).join(' ')
  if (id) element.dataset.id = id
  return element
}

type FlatRow = Row & { depth: number }
const flatten = (rows: Row[] = [], depth = 0): FlatRow[] =>
  rows.flatMap(row => [{ ...row, depth }, ...flatten(row.parts, depth + 1)])

export class BlockView {
  readonly element: HTMLElement

  constructor(name: string, private readonly ask: (request: Request) => void) {
    this.element = h('section', `blocks ${name}`)
  }

  show(page: Block): void {
    const focused = this.element.contains(document.activeElement) && document.activeElement as HTMLElement
    this.showParts(this.element, page)
    if (page.value && this.element.dataset.value !== page.value) this.element.parentElement?.scrollTo(0, 0)
    this.element.dataset.value = page.value ?? ''
    // An element that was replaced leaves the focus to its successor.
    if (focused && !focused.isConnected && focused.dataset.id) {
      this.element.querySelector<HTMLElement>(`[data-id="${CSS.escape(focused.dataset.id)}"]`)
        ?.focus({ preventScroll: true })
    }
  }

  private showParts(element: HTMLElement, { parts = [] }: Block): void {
    reconcile(element, parts, ({ kind, id, tone }) => `${kind} ${id} ${tone}`, makeBlock,
      (child, part) => this.update(child, part))
  }

  private update(element: HTMLElement, block: Block): void {
    const { kind, text = '', value = '', label = null, action, isOn = false } = block
    const send = (entered: string) => action && this.ask({ ...action, value: entered })
    const isNew = (element.dataset.value ?? '') !== value
    element.dataset.value = value
    if (kind === 'text') {
      if (label) element.replaceChildren(h('b', '', label), ' ', text)
      else setText(element, text)
    } else if (kind === 'entry') {
      const [margin, words] = [...element.children] as HTMLElement[]
      setText(margin, label ?? '')
      setText(words, text)
      element.ariaCurrent = isOn ? 'step' : null
      element.onclick = () => action && this.ask(action)
    } else if (element instanceof HTMLSelectElement) {
      element.ariaLabel = label
      reconcile(element, block.parts ?? [], option => option.text ?? '', option => h('option', '', option.text), () => {})
      if (isNew) element.selectedIndex = Number(value)
      element.onchange = () => send(String(element.selectedIndex))
    } else if (element instanceof HTMLProgressElement) {
      element.ariaLabel = label
      if (value) element.value = Number(value)
      else element.removeAttribute('value')
    } else if (element instanceof HTMLButtonElement) {
      setText(element, text)
      if (kind === 'fold') element.ariaExpanded = String(isOn)
      element.ariaLabel = label
      element.title = label ?? ''
      element.disabled = block.isDisabled ?? false
      element.onclick = () => action && this.ask(action)
    } else if (element instanceof HTMLInputElement) {
      element.ariaLabel = label
      element.placeholder = text
      // The engine's echo of a filter lags behind the typing.
      if (isNew && (kind === 'field' || element !== document.activeElement)) element.value = value
      if (kind === 'filter') element.oninput = () => send(element.value)
      else element.onkeydown = ({ key, isComposing }) => { if (key === 'Enter' && !isComposing) send(element.value) }
    } else if (kind === 'toggle') {
      const [box, words] = [...element.children] as [HTMLInputElement, HTMLElement]
      setText(words, text)
      if (box !== document.activeElement) box.checked = isOn
      box.onchange = () => send(String(Number(box.checked)))
    } else if (kind === 'table') {
      this.showTable(element, block, isNew)
    } else {
      this.showParts(element, block)
    }
  }

  private showTable(element: HTMLElement, block: Block, isNew: boolean): void {
    const { style, columns = [], omitted = 0 } = block
    const [note, table] = [...element.children] as [HTMLElement, HTMLTableElement]
    const [head, body] = [...table.children] as HTMLElement[]
    table.ariaLabel = block.label ?? null
    note.hidden = omitted === 0
    setText(note, omitted > 0 ? say('Only the latest rows are listed. Click the first one to see those before it.') : '')
    head.hidden = !columns.some(Boolean)
    reconcile(head, [columns], () => columns.join('\n'),
      () => h('tr', '', ...columns.map(title => h('th', { scope: 'col' }, title))), () => {})
    const rows = flatten(block.rows)
    const count = String(omitted + rows.length)
    reconcile(body, rows, ({ action, cells }) => `${action?.value ?? cells[0].text}`, () => h('tr'),
      (line, row) => this.showRow(line, row))
    const showsEnd = style === 'log' || style === 'history'
    if (showsEnd && (isNew || element.dataset.count !== count)) element.scrollTop = element.scrollHeight
    else if (isNew) element.scrollTop = 0
    element.dataset.count = count
  }

  private showRow(line: HTMLElement, { cells, action, tip = '', depth }: FlatRow): void {
    line.title = tip
    line.style.setProperty('--depth', String(depth))
    line.onclick = action ? () => this.ask(action) : null
    // The keyboard reaches a row's action through its first cell, whose click bubbles up.
    const placed = cells.map((cell, place) => ({ ...cell, isLink: Boolean(cell.action ?? (place === 0 && action)) }))
    reconcile(line, placed, ({ isLink }) => String(isLink),
      ({ isLink }) => h('td', '', isLink && h('button', { type: 'button' })),
      (element, cell) => {
        const inner = element.querySelector('button') ?? element
        element.className = cell.tone ?? ''
        setText(inner, cell.text ?? '')
        inner.onclick = () => cell.action && this.ask(cell.action)
      })
  }
}
