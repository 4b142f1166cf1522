// The fault search of a run, with its coverage table. A failing cell opens its minimized run.

import type { App } from './app.js'
import { button, choice, fill, h, iconButton, setText } from './dom.js'
import { say } from './preferences.js'
import type { Run, Search } from './protocol.js'

export class SearchPanel {
  readonly element: HTMLElement
  private readonly headline = h('h2', { role: 'status' })
  private readonly options = h('span', 'row')
  private readonly action = button('', () => this.isRunning ? this.stop() : void this.start())
  private readonly progress = h('progress')
  private readonly details = h('p', 'quiet')
  private readonly table = h('table')
  private guarantee = ''
  private hasAllModels = false
  private isRunning = false
  /** A slice that arrives for an earlier round is dropped. */
  private round = 0
  private result?: Search
  /** `Run.searched` as it is now, and as it was at the start of the search. */
  private shown = ''
  private searched = ''

  constructor(private readonly app: App) {
    const close = iconButton('close', say('Close the search'), () => {
      this.stop()
      this.element.hidden = true
    }, 'flat')
    this.element = h('section', { className: 'search', hidden: true },
      h('div', 'row', this.headline, this.options, this.action, close),
      this.progress, this.details, h('div', { className: 'table', tabIndex: 0 }, this.table))
  }

  show({ searched, guarantee, guarantees }: Run): void {
    this.shown = searched
    this.guarantee ||= guarantee
    fill(this.options,
      choice(say('Guarantee'), guarantees, guarantees.indexOf(this.guarantee),
        place => { this.guarantee = guarantees[place] }),
      choice(say('Faults'), [say('Usual faults'), say('All faults (slower)')],
        Number(this.hasAllModels), place => { this.hasAllModels = place === 1 }))
    this.refresh()
  }

  open(): void {
    this.element.hidden = false
    if (this.searched !== this.shown) void this.start()
  }

  private stop(): void {
    ++this.round
    this.isRunning = false
    this.refresh()
  }

  private async start(): Promise<void> {
    const round = ++this.round
    const { guarantee, hasAllModels } = this
    this.searched = this.shown
    this.isRunning = true
    this.take(undefined)
    try {
      let found = await this.app.remote.call<Search>({ do: 'search-faults', guarantee, hasAllModels })
      while (round === this.round && this.element.isConnected) {
        this.take(found)
        if (found.isFinished) break
        found = await this.app.remote.call<Search>({ do: 'search-more' })
      }
    } catch (error) {
      if (this.element.isConnected) this.app.report(error)
    }
    if (round === this.round) this.stop()
  }

  private take(result?: Search): void {
    this.result = result
    this.refresh()
    const cell = (title: string, { text, runs, seed }: Search['rows'][number]['cells'][number]) => {
      if (!seed) return h('td', runs > 0 ? 'pass' : '', text)
      const open = h('button', { ariaLabel: `${title}: ${text}` }, text)
      // The table is made anew after each slice, which must not swallow a click.
      open.onpointerdown = () => this.stop()
      open.onclick = () => {
        this.stop()
        void this.app.command({ do: 'search-open', seed })
      }
      return h('td', '', open)
    }
    fill(this.table, result && h('tbody', { title: result.note },
      h('tr', '', h('td'), ...result.columns.map(name => h('th', { scope: 'col' }, name))),
      ...result.rows.map(({ title, cells }) => h('tr', '', h('th', { scope: 'row' }, title),
        ...cells.map((one, place) => cell(`${title}, ${result.columns[place]}`, one))))))
  }

  private refresh(): void {
    const { result, isRunning } = this
    // A pass must not seem to be about a run that has changed since.
    const prefix = this.searched === this.shown ? '' : say('Before the last change: ')
    setText(this.headline, result ? prefix + result.headline : say('Search for faults'))
    setText(this.action, isRunning ? say('Stop') : say('Search again'))
    this.progress.hidden = !isRunning
    this.progress.value = result?.part ?? 0
    const hint = say('Click a failing cell to open its minimized run.')
    setText(this.details, [...result?.hasFailed ? [hint] : [], ...result?.sentences ?? []].join(' '))
  }
}
