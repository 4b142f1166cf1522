// The settings and the text of a run's document, next to its stage. A pause in typing reruns it.

import type { App } from './app.js'
import { button, fill, h } from './dom.js'
import { say } from './preferences.js'
import type { Completions, TextError } from './protocol.js'
import { SettingsPanel } from './settings.js'
import type { TextEditor } from './text_editor.js'

const pauseMilliseconds = 500

export class EditPanel {
  readonly element: HTMLElement
  private readonly tabs: HTMLButtonElement[]
  private readonly settings: SettingsPanel
  private readonly place = h('div', { className: 'editor', hidden: true })
  private readonly errors = h('div', { className: 'errors', role: 'status' })
  private editor?: TextEditor
  private loading?: Promise<void>
  private pause?: ReturnType<typeof setTimeout>
  /** Of the run on the stage, and the last one that the editor has handed over. */
  private text = ''
  private sent = ''

  constructor(private readonly app: App, private readonly onChanged: () => void) {
    this.settings = new SettingsPanel(app, onChanged)
    this.tabs = [say('Settings'), say('Text')].map((name, place) =>
      button(name, () => void this.showTab(place === 1).catch(app.report), 'flat'))
    this.tabs[0].ariaCurrent = 'true'
    this.element = h('section', { className: 'edit', hidden: true },
      h('div', 'row tabs', ...this.tabs), this.settings.element, this.place, this.errors)
  }

  toggle(): void {
    this.element.hidden = !this.element.hidden
    if (!this.element.hidden) void this.settings.refresh()
  }

  show(text: string): void {
    if (text === this.text) return
    this.text = text
    if (!this.element.hidden) void this.settings.refresh()
    // What was typed since the last pause stays.
    if (text === this.sent) return
    this.sent = ''
    clearTimeout(this.pause)
    this.editor?.show(text)
    this.showErrors([])
  }

  private async showTab(isText: boolean): Promise<void> {
    if (isText) {
      await (this.loading ??= this.load().catch((error: unknown) => {
        this.loading = undefined
        throw new Error(say('The text editor could not be loaded. It needs a connection the first time.'), { cause: error })
      }))
    }
    this.settings.element.hidden = isText
    this.place.hidden = !isText
    this.tabs.forEach((tab, place) => { tab.ariaCurrent = place === Number(isText) ? 'true' : null })
  }

  private async load(): Promise<void> {
    const { TextEditor } = await import('./text_editor.js')
    this.editor = new TextEditor(this.place, this.text, {
      label: say('Scenario text'),
      complete: before => this.app.remote.call<Completions>({ do: 'complete', before }),
      onChange: () => {
        clearTimeout(this.pause)
        this.pause = setTimeout(() => void this.rerun().catch(this.app.report), pauseMilliseconds)
      },
    })
  }

  private async rerun(): Promise<void> {
    if (!this.editor || !this.element.isConnected) return
    this.sent = this.editor.text
    const { errors } = await this.app.remote.call<{ errors: TextError[] }>({ do: 'edit', text: this.sent })
    this.showErrors(errors)
    this.onChanged()
  }

  private showErrors(errors: TextError[]): void {
    this.editor?.showErrors(errors)
    fill(this.errors,
      ...errors.map(error => button(
        (error.line > 0 ? say('Line {}: ', error.line) : '') + error.message,
        () => this.editor?.goTo(error), 'sentence harm')),
      errors.length > 0 && h('p', 'quiet',
        say('The stage shows the last text that was valid.')))
  }
}
