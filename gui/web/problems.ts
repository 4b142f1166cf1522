// What went wrong in a run: each problem with its cause, its steps and the fix that a rerun has tested.

import type { App } from './app.js'
import { button, fill, h } from './dom.js'
import { say } from './preferences.js'
import type { ProblemDetails, Problems, Run } from './protocol.js'

export class ProblemsPanel {
  readonly element = h('section', 'problems')
  private steps: HTMLElement[] = []

  constructor(
    private readonly app: App,
    private readonly explain: (check: string) => void,
    private readonly search: () => void,
  ) {}

  show({ titles, chosen, details, account, applied }: Problems, run: Run): void {
    this.steps = []
    const heading = (text: string, index?: number) => {
      const isOpen = index === chosen
      const one = button(text, () => void this.app.command({ do: 'problem', index }),
        isOpen && index !== undefined ? 'heading harm' : 'heading')
      one.ariaExpanded = String(isOpen)
      return one
    }
    fill(this.element,
      applied && h('p', 'applied', applied),
      ...titles.flatMap((title, index) =>
        [heading(title, index), details && index === chosen && this.details(details, index)]),
      titles.length > 0 && heading(say('About this run')),
      titles.length === 0 && run.verdict === 'as-expected'
        && h('p', 'applied', say('No problems in this run')),
      chosen === undefined && h('div', '',
        !applied && h('p', '', run.summary),
        ...account.map(line => h('p', 'quiet', line)),
        h('div', 'buttons',
          button(say('Play from the start'), () => void this.playFromStart()),
          run.canRerun && button(say('Search for other failures'), this.search),
          run.canRerun && button(say('Keep the cluster running'),
            () => void this.app.command({ do: 'prolong' })))))
    if (details && !details.diagnosis) void this.app.command({ do: 'diagnose' })
  }

  /** Marks the last step that has happened. */
  markStep(current?: number): void {
    this.steps.forEach((step, place) => { step.ariaCurrent = place === current ? 'step' : null })
  }

  private async playFromStart(): Promise<void> {
    await this.app.command({ do: 'press', entity: 'button:start' })
    await this.app.command({ do: 'press', entity: 'button:play' })
  }

  private details({ headline, check, records, diagnosis }: ProblemDetails, index: number) {
    this.steps = (diagnosis?.steps ?? []).map(({ event, time, text }) =>
      h('button', { className: 'step', onclick: () => void this.app.command({ do: 'step', event }) },
        h('small', '', time), h('span', '', text)))
    return h('div', '',
      headline && h('p', '', headline),
      diagnosis?.cause && h('p', 'cause', diagnosis.cause),
      ...this.steps,
      diagnosis?.advice && this.fix(diagnosis.advice, diagnosis.tested, diagnosis.caveats),
      h('div', 'buttons', ...records.map(({ record, label }) =>
        button(label, () => void this.app.command({ do: 'problem', index, record })))),
      check !== 'crash-test' &&
        button(say('All reruns and Kafka’s logs'), () => this.explain(check)))
  }

  private fix(advice: string, tested: string, caveats: string): HTMLElement {
    const run = (compares: boolean) => () => void this.app.command({ do: 'fix', compares })
    return h('div', 'fix',
      h('b', '', say('Fix')),
      h('p', '', advice),
      tested && h('p', 'quiet', tested),
      caveats && h('p', 'quiet', caveats),
      tested && h('div', 'buttons',
        button(say('Apply and replay'), run(false), 'primary'),
        button(say('Side by side'), run(true))))
  }
}
