// Lays out any page that the engine describes (sim/screen/page/page.h). A block keeps its element
// from one description to the next, so that the focus, typing and a click in progress survive.

import { h, setText } from './dom.js'
import { typedSetting } from './kept_work.js'
import { say } from './preferences.js'
import type { Block, Reply, Request, Row } from './protocol.js'
import type { Remote } from './remote.js'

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

/** What has an address is a link, so that it can be opened in another tab. */
const pressable = ({ value }: Block) => value ? h('a') : h('button', { type: 'button' })
const line = () => h('button', { type: 'button' }, h('small'), h('span'))

/** The report is the engine's own escaped HTML. Its frame runs no scripts either way. */
function reportFrame(): HTMLElement {
  const frame = h('iframe')
  frame.sandbox.add('allow-same-origin')
  frame.onload = () => {
    const body = frame.contentDocument?.body
    if (!body) return
    new ResizeObserver(() => { frame.height = String(body.scrollHeight) }).observe(body)
    frame.previousElementSibling?.scrollIntoView({ block: 'start' })
  }
  return frame
}

const makers: Partial<Record<Block['kind'], (block: Block) => HTMLElement>> = {
  text: ({ tone }) => h(tone === 'banner' ? 'h1' : tone === 'heading' ? 'h2' : 'p'),
  button: pressable,
  tile: pressable,
  fold: () => h('button', { type: 'button' }),
  entry: line,
  answer: line,
  choice: () => h('select'),
  progress: () => h('progress', { max: 1000 }),
  field: () => h('input'),
  setting: () => h('input'),
  filter: ({ action }) => h('input', { type: action?.do === 'find' ? 'search' : 'text' }),
  number: () => h('input', { type: 'number', step: '1' }),
  editor: () => h('textarea', { rows: 7, spellcheck: false }),
  report: reportFrame,
  toggle: () => h('label', '', h('input', { type: 'checkbox' }), h('span')),
  // The keyboard must reach a table that scrolls.
  table: ({ style }) => h('div', style === 'plain' || style === 'figures' ? '' : { tabIndex: 0 },
    h('p', 'quiet'), h('table', '', h('thead'), h('tbody'))),
}

function makeBlock(block: Block): HTMLElement {
  const { kind, id, tone, style } = block
  const element = makers[kind]?.(block) ?? h('div')
  element.className = [`is-${kind}`, tone, style].filter(Boolean).join(' ')
  if (id) element.dataset.id = id
  return element
}

/** What each element's block had as its value. It can be a whole file, so it is no attribute. */
const values = new WeakMap<HTMLElement, string>()

type FlatRow = Row & { depth: number }
const flatten = (rows: Row[] = [], depth = 0): FlatRow[] =>
  rows.flatMap(row => [{ ...row, depth }, ...flatten(row.parts, depth + 1)])

export class BlockView {
  readonly element: HTMLElement

  /** What Enter in a filter does. */
  private onEnter?: Request
  private requests = 0

  constructor(name: string, private readonly perform: (action: Request) => void) {
    this.element = h('section', `blocks ${name}`)
  }

  /** Shows the page of the reply, unless a later request has overtaken it. */
  async ask<More = Reply>(remote: Remote, request: Request) {
    const own = ++this.requests
    const reply = await remote.call<More & { page: Block }>(request)
    if (own === this.requests) this.show(reply.page)
    return reply
  }

  show(page: Block): void {
    const focused = this.element.contains(document.activeElement) && document.activeElement as HTMLElement
    this.onEnter = page.action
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
    reconcile(element, parts, ({ kind, id, tone, style }) => `${kind} ${id} ${tone} ${style}`, makeBlock,
      (child, part) => this.update(child, part))
  }

  private update(element: HTMLElement, block: Block): void {
    const { kind, text = '', value = '', label = null, action, isOn = false } = block
    const send = (entered: string) => action && this.perform({ ...action, value: entered })
    const isNew = (values.get(element) ?? '') !== value
    values.set(element, value)
    if (element instanceof HTMLButtonElement || element instanceof HTMLSelectElement) element.disabled = block.isDisabled ?? false
    if (kind === 'text') {
      this.showText(element, block)
    } else if (element instanceof HTMLIFrameElement) {
      element.title = label ?? ''
      if (isNew) element.src = URL.createObjectURL(new Blob([value], { type: 'text/html' }))
    } else if (kind === 'entry' || kind === 'answer') {
      const [margin, words] = [...element.children] as HTMLElement[]
      setText(margin, label ?? '')
      setText(words, text)
      if (kind === 'entry') element.ariaCurrent = isOn ? 'step' : null
      else element.ariaPressed = String(isOn)
      element.onclick = () => action && this.perform(action)
    } else if (element instanceof HTMLSelectElement) {
      element.ariaLabel = label
      reconcile(element, block.parts ?? [], option => option.text ?? '', option => h('option', '', option.text), () => {})
      if (isNew) element.selectedIndex = Number(value)
      element.onchange = () => send(String(element.selectedIndex))
    } else if (element instanceof HTMLProgressElement) {
      element.ariaLabel = label
      if (value) element.value = Number(value)
      else element.removeAttribute('value')
    } else if (element instanceof HTMLButtonElement || element instanceof HTMLAnchorElement) {
      if (kind === 'tile') this.showParts(element, block)
      else setText(element, text)
      if (kind === 'fold') element.ariaExpanded = String(isOn)
      if (kind === 'button') element.ariaPressed = isOn ? 'true' : null
      if (kind === 'tile') element.ariaCurrent = isOn ? 'true' : null
      element.ariaLabel = label
      element.title = label ?? ''
      if (element instanceof HTMLAnchorElement) element.href = value
      else element.onclick = () => action && this.perform(action)
    } else if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement) {
      this.showField(element, block, isNew, send)
    } else if (kind === 'toggle') {
      const [box, words] = [...element.children] as [HTMLInputElement, HTMLElement]
      setText(words, text)
      if (box !== document.activeElement) box.checked = isOn
      box.onchange = () => send(String(Number(box.checked)))
    } else if (kind === 'table') {
      this.showTable(element, block, isNew)
    } else {
      this.showParts(element, block)
      if (kind === 'list' && isNew) element.scrollTop = 0
    }
  }

  private showText(element: HTMLElement, { text = '', label, parts }: Block): void {
    if (label) return element.replaceChildren(h('b', '', label), ' ', text)
    if (!parts) return setText(element, text)
    reconcile(element, parts, ({ action, tone }) => `${Boolean(action)} ${tone}`,
      ({ action, tone = '' }) => action ? h('a', { className: `term ${tone}`, href: '#glossary' }) : h('span', tone),
      (phrase, { text: words = '', action }) => {
        setText(phrase, words)
        phrase.onclick = event => {
          if (!action) return
          event.preventDefault()
          this.perform(action)
        }
      })
  }

  private showField(field: HTMLInputElement | HTMLTextAreaElement, block: Block, isNew: boolean, send: (text: string) => void): void {
    const { kind, id = '', parts } = block
    const echoes = kind !== 'field' && kind !== 'setting'
    field.ariaLabel = block.label ?? null
    field.placeholder = block.text ?? ''
    // The engine's echo lags behind the typing.
    if (isNew && (!echoes || field !== document.activeElement)) field.value = block.value ?? ''
    if (echoes) field.oninput = () => send(field.value)
    // Not every browser reports Enter as a change, and none must make it two.
    const commit = () => {
      typedSetting.set()
      if ((field.dataset.sent ?? '') !== field.value) send(field.dataset.sent = field.value)
    }
    if (kind === 'setting') {
      const base = block.value ?? ''
      const typed = typedSetting.get()
      if (isNew) field.dataset.sent = base
      if (typed?.address === location.hash && typed.id === id && typed.base === base && field.value !== typed.text) {
        // It has survived a reload. With the focus, it is applied like any other typing.
        field.value = typed.text
        field.focus()
      }
      field.oninput = () => typedSetting.set({ address: location.hash, id, base, text: field.value })
      field.onchange = commit
      field.onblur = () => { if (field.isConnected && document.hasFocus()) commit() }
    }
    if (parts && !field.hasAttribute('list')) {
      field.setAttribute('list', id)
      field.append(h('datalist', { id }, ...parts.map(({ text }) => h('option', '', text))))
    }
    field.onkeydown = ({ key, isComposing }) => {
      if (key !== 'Enter' || isComposing) return
      if (kind === 'field') send(field.value)
      else if (kind === 'setting') commit()
      else if (kind === 'number' && this.onEnter) this.perform(this.onEnter)
      else if (block.action?.do === 'find') this.followEnter()
    }
  }

  /** A search opens what it has found first. */
  private followEnter(): void {
    const value = this.onEnter?.value
    if (typeof value !== 'string') return
    [...this.element.querySelectorAll('a')].find(({ hash }) => hash.split(/[=&]/)[1] === value)?.click()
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
    line.onclick = action ? () => this.perform(action) : null
    // The keyboard reaches a row's action through its first cell, whose click bubbles up.
    const placed = cells.map((cell, place) => ({ ...cell, isLink: Boolean(cell.action ?? (place === 0 && action)) }))
    reconcile(line, placed, ({ isLink }) => String(isLink),
      ({ isLink }) => h('td', '', isLink && h('button', { type: 'button' })),
      (element, cell) => {
        const inner = element.querySelector('button') ?? element
        element.className = cell.tone ?? ''
        setText(inner, cell.text ?? '')
        inner.onclick = () => cell.action && this.perform(cell.action)
      })
  }
}
