// The page of a document: its picture, and around it its editor, its search, its problems, its
// verdict and its explanation.

import { showSaving } from './actions.js'
import type { App } from './app.js'
import { BlockView } from './blocks.js'
import type { Page } from './page.js'
import { notify } from './dialogs.js'
import { button, choice, fill, h } from './dom.js'
import { EditPanel } from './editing.js'
import { keptDraft, storeDocument, storeDraft } from './kept_work.js'
import { say } from './preferences.js'
import type { Block, Place, Request, Run } from './protocol.js'
import { SearchPanel } from './search.js'
import { Stage } from './stage.js'

export class RunPage implements Page {
  readonly element: HTMLElement
  readonly stage: Stage
  /** On a phone, the cause that was asked for is below the stage. */
  revealsCause = false
  /** On a phone, the stage is above what was clicked. */
  private revealsStage = false
  private readonly bar = h('div', 'bar')
  private readonly problems = new BlockView('problems', request => this.ask(request))
  private readonly editor: EditPanel
  private readonly search: SearchPanel
  private readonly edit = button(say('Edit'), () => this.toggleEditor())
  private readonly about = h('div')
  private readonly explanation = new BlockView('explanation', request => this.ask(request))
  private readonly tabs = new Map([
    ['', say('Problems')], ['inspector', say('Inspector')], ['events', say('Events')],
  ].map(([value, title]) => [value, button(title, () => void this.app.command({ do: 'tab', value }), 'flat')]))
  private readonly results = h('div', { className: 'results', tabIndex: 0 })
  private readonly inspection = new BlockView('inspection', request => void this.app.command(request))
  /** Of the run that `explanation` is about. */
  private hash = ''
  private text: string | null = null
  /** Of the user's document, also while a minimized run is shown. */
  private ownTitle = ''

  constructor(private readonly app: App) {
    this.stage = new Stage(app)
    this.editor = new EditPanel(app, () => this.stage.refresh())
    this.search = new SearchPanel(app)
    this.element = h('main', 'run', this.bar, this.editor.element, this.stage.element,
      this.search.element, this.stage.transport,
      h('aside', '', h('div', 'tabs', ...this.tabs.values()), this.results, this.inspection.element))
    this.results.append(this.problems.element, this.about, this.explanation.element)
    this.showTab('')
    this.stage.onState = ({ run, problems, tab, tabPage }) => {
      if (run) this.show(run)
      if (tab !== undefined) this.showTab(tab, tabPage)
      if (problems) this.problems.show(problems)
      // Only now has the bar above the stage its new height.
      if (run && this.revealsStage) this.stage.element.scrollIntoView({ block: 'start' })
      this.revealsStage &&= !run
      const cause = this.revealsCause && this.problems.element.querySelector('[data-id=cause]')
      if (!cause) return
      cause.scrollIntoView({ block: 'nearest' })
      this.results.focus({ preventScroll: true })
      this.revealsCause = false
    }
  }

  get hasDraft(): boolean {
    return this.editor.hasDraft
  }

  get isEditing(): boolean {
    return !this.editor.element.hidden
  }

  keep(): Promise<void> {
    return this.app.keepDocument(this.ownTitle).catch(this.app.report)
  }

  toggleEditor(): void {
    this.editor.toggle()
    this.edit.ariaPressed = String(this.isEditing)
  }

  onKey(event: KeyboardEvent): boolean {
    if (event.key === 'f') {
      const finds = event.ctrlKey || event.metaKey
      void this.app.command(finds ? { do: 'press', entity: 'button:find' } : { do: 'follow-selected' })
      return true
    }
    return this.stage.onKey(event)
  }

  private showTab(open: string, page?: Block): void {
    for (const [name, tab] of this.tabs) tab.ariaCurrent = name === open ? 'true' : null
    this.results.hidden = Boolean(page)
    this.inspection.element.hidden = !page
    if (page) this.inspection.show(page)
  }

  private show(run: Run): void {
    document.title = `${run.title} · Brokerscope`
    const variants = [{ id: '', title: say('Original run') }, ...run.variants]
    fill(this.bar,
      h('h1', '', run.title, run.variants.length === 0 && run.variant && ` · ${run.variant}`),
      run.variants.length > 0 && choice(
        say('Variant'), variants.map(({ title }) => title),
        variants.findIndex(({ id }) => id === run.variant),
        chosen => void this.showVariant(variants[chosen].id).catch(this.app.report)),
      run.isComparing && button(say('End the comparison'),
        () => void this.app.command({ do: 'press', entity: 'button:cancel' })),
      run.isView && button(say('Back to your scenario'), () => void this.app.command({ do: 'leave-view' })),
      run.isSandbox && h('a', { className: 'button', href: '#sandbox' }, say('Back to live')),
      run.canRerun && button(say('Search for faults'), () => this.search.open()),
      run.text !== null && this.edit,
      button(say('Save…'), () => this.editor.hasDraft
        ? this.app.report(say('The text has an error. Correct it, and save again.'))
        : showSaving(this.app, false)))
    if (run.isUndiagnosed) void this.app.command({ do: 'diagnose' })
    fill(this.about,
      run.notice && h('p', 'error', run.notice),
      h('details', '', h('summary', '', say('Verdict: '), h('b', '', run.verdict)),
        h('pre', '', run.report)))
    if (this.hash !== run.hash) this.explanation.show({ kind: 'column' })
    if (!run.isView || !this.ownTitle) this.ownTitle = run.title
    if (this.hash && (this.hash !== run.hash || this.text !== run.text)) void this.keep()
    const text = run.text ?? ''
    // Only the settings of a minimized run go into the user's document, so its text is kept too.
    if (run.isView && this.editor.hasTyped(text)) storeDocument({ text }, run.title, { text: this.text ?? '' })
    if (keptDraft(text) && text !== this.text) notify(say('The editor has your typing that has not run yet.'))
    else if (run.draft) storeDraft(text, run.draft, run.title)
    this.hash = run.hash
    this.text = run.text
    this.editor.show(text, run.title)
    this.edit.ariaPressed = String(this.isEditing)
    this.search.refresh()
  }

  private async showVariant(variant: string): Promise<void> {
    const { scenario, text, isChanged } = await this.app.remote.call<Place>({ do: 'place' })
    // Within the user's work, it is one more step that Undo takes back.
    if (isChanged || this.isEditing) return this.app.command({ do: 'variant', value: variant })
    await this.app.go({ scenario, text, variant })
  }

  private async explain(value: string): Promise<void> {
    try {
      this.explanation.show(await this.app.remote.call<Block>({ do: 'explain', value }))
      this.explanation.element.scrollIntoView({ block: 'start' })
    } catch (error) {
      this.app.report(error)
    }
  }

  private ask(request: Request): void {
    if (request.do === 'explain') return void this.explain(String(request.value ?? ''))
    if (request.do === 'open-search') return this.search.open()
    void this.app.command(request)
    this.revealsStage = ['go-to-step', 'apply-fix', 'compare-fix', 'play-from-start'].includes(request.do)
    if (request.do === 'seek') this.stage.element.scrollIntoView({ block: 'start' })
  }
}
