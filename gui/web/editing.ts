// The settings and the text of a run's document, next to its stage. A pause in typing reruns it.

import type { App } from './app.js'
import { BlockView } from './blocks.js'
import { button, h } from './dom.js'
import { keptDraft, storeDraft } from './kept_work.js'
import { say } from './preferences.js'
import type { Completions, Draft, Request, TextError } from './protocol.js'
import { SettingsPanel } from './settings.js'
import type { TextEditor } from './text_editor.js'

const pauseMilliseconds = 500

export class EditPanel {
  readonly element: HTMLElement
  private readonly tabs: HTMLButtonElement[]
  private readonly settings: SettingsPanel
  private readonly place = h('div', { className: 'editor', hidden: true })
  private readonly status = new BlockView('errors', action => this.perform(action))
  private errors: TextError[] = []
  private editor?: TextEditor
  private loading?: Promise<void>
  private pause?: ReturnType<typeof setTimeout>
  /** Of the run on the stage, and in the editor. */
  private text = ''
  private typed = ''
  /** The texts that were sent to be run. While the engine is busy, several can be on their way. */
  private readonly sent = new Set<string>()
  private title = ''

  constructor(private readonly app: App, private readonly onChanged: () => void) {
    this.settings = new SettingsPanel(app, onChanged)
    this.tabs = [say('Settings'), say('Text')].map((name, place) =>
      button(name, () => void this.showTab(place === 1).catch(app.report), 'flat'))
    this.tabs[0].ariaCurrent = 'true'
    this.element = h('section', { className: 'edit', hidden: true },
      h('div', 'row tabs', ...this.tabs), this.settings.element, this.place, this.status.element)
    this.status.element.role = 'status'
    this.status.element.hidden = true
  }

  toggle(): void {
    this.element.hidden = !this.element.hidden
    if (!this.element.hidden) void this.settings.refresh()
  }

  /** The editor has a text that the stage does not show. */
  get hasDraft(): boolean {
    return this.typed !== this.text
  }

  /** Whether the user has typed this text. */
  hasTyped(text: string): boolean {
    return this.sent.has(text)
  }

  /**
   * `text` is that of the run on the stage. Typing that has not run continues from the user's own
   * text. Otherwise it stays with the text that it was typed into.
   */
  show(text: string, title: string): void {
    this.title = title
    // Otherwise it would open with the values of an earlier text, until the engine has time.
    if (this.element.hidden) this.settings.clear()
    else void this.settings.refresh()
    // Its actions or its variant may have changed.
    if (text === this.text) return this.check()
    const keepsTyping = this.hasDraft && this.hasTyped(text)
    if (keepsTyping) this.sent.delete(text)
    else this.sent.clear()
    if (keepsTyping) storeDraft(this.text, this.text)
    this.text = text
    if (keepsTyping) return this.noteTyping(this.typed)
    clearTimeout(this.pause)
    // Its mistakes and its buttons are about the text that was here before.
    this.status.show({ kind: 'column' })
    this.noteTyping(keptDraft(text) ?? text)
    this.editor?.show(this.typed)
    if (this.hasDraft) this.openDraft().catch(this.app.report)
    else this.check()
  }

  private noteTyping(text: string): void {
    this.typed = text
    storeDraft(this.text, text, this.title)
    // The form would change the text that is being replaced.
    this.tabs[0].disabled = this.hasDraft
  }

  /** It is not run, because the user may have canceled that. */
  private async openDraft(): Promise<void> {
    this.element.hidden = false
    await this.showTab(true)
    await this.ask('check')
    if (this.errors.length > 0) this.editor?.goTo(this.errors[0])
  }

  private perform({ do: verb, value }: Request): void {
    if (verb === 'run-draft') return this.rerun()
    if (verb === 'go-to-mistake') return this.editor?.goTo(this.errors[Number(value)])
    clearTimeout(this.pause)
    this.noteTyping(this.text)
    this.editor?.show(this.text)
    this.check()
  }

  private async showTab(isText: boolean): Promise<void> {
    if (isText) {
      await (this.loading ??= this.load().catch((error: unknown) => {
        this.loading = undefined
        throw new Error(say('The text editor could not be loaded. It needs a connection the first time.'), { cause: error })
      }))
    }
    this.settings.element.hidden = isText
    this.place.hidden = this.status.element.hidden = !isText
    this.check()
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
    this.sent.add(this.typed)
    this.ask('edit').then(this.onChanged).catch(this.app.report)
  }

  private check(): void {
    if (!this.place.hidden) this.ask('check').catch(this.app.report)
  }

  private async ask(verb: 'edit' | 'check'): Promise<void> {
    this.errors = (await this.status.ask<Draft>(this.app.remote, { do: verb, text: this.typed })).errors
    this.editor?.showErrors(this.errors)
  }
}
