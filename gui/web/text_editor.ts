// CodeMirror for a scenario's text. The build bundles it into this file, which is loaded only when
// the Text tab is opened.

import { acceptCompletion, autocompletion, type CompletionContext } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { setDiagnostics } from '@codemirror/lint'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import type { Completions, TextError } from './protocol.js'

export interface EditorHost {
  label: string
  onChange(): void
  complete(before: string): Promise<Completions>
}

const colors = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: tags.comment, color: 'var(--quiet)' },
])

const theme = EditorView.theme({
  '&': { height: '100%', fontSize: '14px' },
  '.cm-scroller, .cm-completionLabel': { fontFamily: '"Brokerscope Mono", "Brokerscope Sans", monospace' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-gutters': { border: 0, background: 'none', color: 'var(--quiet)' },
  // CodeMirror's own mark is a data: image, which the page's security policy blocks.
  '.cm-lintRange-error': { backgroundImage: 'none', textDecoration: 'underline wavy var(--harm)' },
  '.cm-tooltip': { borderColor: 'var(--edge)', background: 'var(--panel)' },
})

export class TextEditor {
  private readonly view: EditorView

  constructor(parent: HTMLElement, text: string, host: EditorHost) {
    const complete = async ({ state, pos, explicit }: CompletionContext) => {
      const { typed, choices } = await host.complete(state.sliceDoc(0, pos))
      if (!typed && !explicit) return null
      const options = choices.map(({ text: label, help, fallback }) =>
        ({ label, detail: fallback, info: help || undefined }))
      return { from: pos - typed.length, options, filter: false }
    }
    this.view = new EditorView({
      parent,
      doc: text,
      extensions: [
        lineNumbers(), history(), yaml(), syntaxHighlighting(colors), theme, EditorView.lineWrapping,
        autocompletion({ override: [complete], icons: false }),
        keymap.of([{ key: 'Tab', run: acceptCompletion }, ...defaultKeymap, ...historyKeymap]),
        EditorView.contentAttributes.of({ 'aria-label': host.label }),
        EditorView.updateListener.of(({ transactions }) => {
          if (transactions.some(one => one.docChanged && !one.isUserEvent('shown'))) host.onChange()
        }),
      ],
    })
  }

  get text(): string {
    return this.view.state.doc.toString()
  }

  /** Replaces only what differs, so that the cursor and the view stay. */
  show(wanted: string): void {
    const [old, text] = [this.text, wanted.replaceAll('\r\n', '\n')]
    const most = Math.min(old.length, text.length)
    let [head, tail] = [0, 0]
    while (head < most && old[head] === text[head]) ++head
    while (head + tail < most && old.at(-1 - tail) === text.at(-1 - tail)) ++tail
    const changes = { from: head, to: old.length - tail, insert: text.slice(head, text.length - tail) }
    this.view.dispatch({ changes, userEvent: 'shown' })
  }

  showErrors(errors: TextError[]): void {
    const marks = errors.filter(({ line }) => line > 0).map(error => {
      const from = this.placeOf(error)
      const { to } = this.view.state.doc.lineAt(from)
      return { from, to, severity: 'error' as const, message: error.message }
    })
    this.view.dispatch(setDiagnostics(this.view.state, marks))
  }

  goTo(error: TextError): void {
    this.view.dispatch({ selection: { anchor: this.placeOf(error) }, scrollIntoView: true })
    this.view.focus()
  }

  private placeOf({ line, column }: TextError): number {
    const { doc } = this.view.state
    const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines))
    return Math.min(from + Math.max(column - 1, 0), to)
  }
}
