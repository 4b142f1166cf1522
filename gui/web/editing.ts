// The settings and the text of a run's document, next to its stage. A pause in typing reruns it.

import type { App } from './app.js'
import { button, fill, h } from './dom.js'
import { keptDraft, storeDraft } from './kept_work.js'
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
  /** Of the run on the stage, and in the editor. */
  private text = ''
  private typed = ''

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

  /** The editor has a text that the stage does not show. */
  get hasDraft(): boolean {
    return this.typed !== this.text
  }

  /** `text` is that of the run on the stage. It never replaces typing that has not run. */
  show(text: string): void {
    if (text === this.text) return
    const keepsTyping = this.hasDraft
    if (keepsTyping) storeDraft(this.text, this.text)
    this.text = text
    if (!this.element.hidden) void this.settings.refresh()
    if (keepsTyping) return this.noteTyping(this.typed)
    this.typed = keptDraft(text) ?? text
    this.editor?.show(this.typed)
    this.showErrors([])
    if (this.hasDraft) this.openDraft().catch(this.app.report)
  }

  private noteTyping(text: string): void {
    this.typed = text
    storeDraft(this.text, text)
    // The form would change the text that is being replaced.
    this.tabs[0].disabled = this.hasDraft
  }

  /** It is not run, because the user may have canceled that. */
  private async openDraft(): Promise<void> {
    this.element.hidden = false
    this.noteTyping(this.typed)
    await this.showTab(true)
    const { errors } = await this.app.remote.call<{ errors: TextError[] }>({ do: 'check', text: this.typed })
    this.showErrors(errors)
    if (errors.length > 0) this.editor?.goTo(errors[0])
    else this.errors.append(button(say('Run this text'), () => this.rerun(), 'primary'), this.discarding())
  }

  private discarding(): HTMLElement {
    return button(say('Discard my typing'), () => {
      clearTimeout(this.pause)
      this.noteTyping(this.text)
      this.editor?.show(this.text)
      this.showErrors([])
    })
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
    this.editor = new TextEditor(this.place, this.typed, {
      label: say('Scenario text'),
      complete: before => this.app.remote.call<Completions>({ do: 'complete', before }),
      onChange: () => {
        this.noteTyping(this.editor?.text ?? this.typed)
        clearTimeout(this.pause)
        this.pause = setTimeout(() => this.rerun(), pauseMilliseconds)
      },
    })
  }

  private rerun(): void {
    if (!this.element.isConnected) return
    this.app.remote.call<{ errors: TextError[] }>({ do: 'edit', text: this.typed }).then(({ errors }) => {
      this.showErrors(errors)
      this.onChanged()
    }).catch(this.app.report)
  }

  private showErrors(errors: TextError[]): void {
    this.editor?.showErrors(errors)
    fill(this.errors,
      ...errors.map(error => button(
        (error.line > 0 ? say('Line {}: ', error.line) : '') + error.message,
        () => this.editor?.goTo(error), 'sentence harm')),
      errors.length > 0 && h('p', 'quiet', say('The stage shows the last text that was valid.')),
      errors.length > 0 && this.discarding())
  }
}
