// The page of a document: its picture, and around it its editor, its search, its problems, its
// verdict and its explanation.

import { showSaving } from './actions.js'
import type { App } from './app.js'
import type { Page } from './page.js'
import { notify } from './dialogs.js'
import { button, choice, fill, h } from './dom.js'
import { EditPanel } from './editing.js'
import { keptDraft, storeDraft } from './kept_work.js'
import { say } from './preferences.js'
import { ProblemsPanel } from './problems.js'
import type { Explanation, Place, Question, Run } from './protocol.js'
import { SearchPanel } from './search.js'
import { Stage } from './stage.js'

export class RunPage implements Page {
  readonly element: HTMLElement
  readonly stage: Stage
  private readonly bar = h('div', 'bar')
  private readonly problems: ProblemsPanel
  private readonly editor: EditPanel
  private readonly search: SearchPanel
  private readonly edit = button(say('Edit'), () => this.toggleEditor())
  private readonly about = h('div')
  private readonly explanation = h('div', 'explanation')
  /** Of the run that `explanation` is about. */
  private hash = ''
  private text: string | null = null
  /** Of the user's document, also while a minimized run is shown. */
  private ownTitle = ''

  constructor(private readonly app: App) {
    this.stage = new Stage(app)
    this.problems = new ProblemsPanel(app, check => void this.explain({ check }), () => this.search.open())
    this.editor = new EditPanel(app, () => this.stage.refresh())
    this.search = new SearchPanel(app)
    this.element = h('main', 'run', this.bar, this.editor.element, this.stage.element,
      this.search.element, this.stage.transport,
      h('aside', { tabIndex: 0 }, this.problems.element, this.about, this.explanation))
    this.stage.onState = ({ run, step }) => {
      if (run) this.show(run)
      this.problems.markStep(step)
    }
  }

  get hasDraft(): boolean {
    return this.editor.hasDraft
  }

  toggleEditor(): void {
    this.editor.toggle()
    this.edit.ariaPressed = String(!this.editor.element.hidden)
  }

  onKey(event: KeyboardEvent): boolean {
    if (event.key === 'f' && (event.ctrlKey || event.metaKey)) {
      void this.app.command({ do: 'press', entity: 'button:find' })
      return true
    }
    return this.stage.onKey(event)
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
    this.problems.show(run.problems, run)
    fill(this.about,
      run.notice && h('p', 'error', run.notice),
      h('details', '', h('summary', '', say('Verdict: '), h('b', '', run.verdict)),
        h('pre', '', run.report)))
    if (this.hash !== run.hash) fill(this.explanation)
    if (!run.isView || !this.ownTitle) this.ownTitle = run.title
    if (this.hash && (this.hash !== run.hash || this.text !== run.text)) {
      this.app.keepDocument(this.ownTitle).catch(this.app.report)
    }
    const isFirst = !this.hash
    this.hash = run.hash
    this.text = run.text
    if (run.draft) storeDraft(run.text ?? '', run.draft)
    else if (isFirst && keptDraft(run.text ?? '')) notify(say('The editor has your typing that has not run yet.'))
    this.editor.show(run.text ?? '')
    this.edit.ariaPressed = String(!this.editor.element.hidden)
    this.search.show(run)
  }

  private async showVariant(variant: string): Promise<void> {
    const { scenario, text } = await this.app.remote.call<Place>({ do: 'place' })
    await this.app.go({ scenario, text, variant })
  }

  private async explain(question: Question): Promise<void> {
    try {
      const found = await this.app.remote.call<Explanation>({ do: 'explain', ...question })
      fill(this.explanation,
        h('p', 'summary', found.summary),
        ...found.sections.filter(({ sentences }) => sentences.length > 0).flatMap(section =>
          [h('h2', '', section.title), ...section.sentences.map(one => this.sentence(one))]),
        found.others.length > 0 && h('h2', '', say('Other findings')),
        ...found.others.map(({ check, text }) =>
          button(text, () => void this.explain({ check }), 'sentence')),
        h('details', '', h('summary', '', say('As text, with Kafka’s logs')),
          h('pre', '', found.text)))
      this.explanation.scrollIntoView({ block: 'start' })
    } catch (error) {
      this.app.report(error)
    }
  }

  /** A sentence about an event goes to that event. */
  private sentence(one: Explanation['sections'][number]['sentences'][number]): HTMLElement {
    if (one.event === undefined) return h('p', 'sentence', one.text)
    const onclick = () => {
      void this.app.command({ do: 'press', entity: `event:${one.event}` })
      this.stage.element.scrollIntoView({ block: 'nearest' })
    }
    return h('button', { className: one.isDecisive ? 'sentence decisive' : 'sentence', onclick },
      one.time && h('small', '', one.time), one.text)
  }
}
