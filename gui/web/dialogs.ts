// What appears above a page: dialogs, short notices, and the progress of long work.

import { button, h, iconButton, setText } from './dom.js'
import { say } from './preferences.js'

/** There is at most one dialog. Escape and a click beside it close it. */
export function showDialog(title: string, ...content: (Node | false)[]): HTMLDialogElement {
  closeDialog()
  const close = iconButton('close', say('Close'), closeDialog, 'flat')
  const body = h('div', 'body', h('h2', '', title), ...content, close)
  const dialog = document.body.appendChild(h('dialog', { ariaLabel: title }, body))
  dialog.onclose = () => dialog.remove()
  dialog.onclick = event => { if (event.target === dialog) closeDialog() }
  dialog.showModal()
  return dialog
}

export function closeDialog(): void {
  const dialog = document.querySelector('dialog')
  dialog?.close()
  dialog?.remove()
}

export function showError(message: string): void {
  showDialog(say('That did not work'), h('p', { className: 'error' }, message))
}

export function askForText(label: string, value: string, onenter: (text: string) => void): void {
  const input = h('input', { value, ariaLabel: label, maxLength: 200 })
  const form = h('form', 'row', input, h('button', 'primary', say('OK')))
  form.onsubmit = event => {
    event.preventDefault()
    closeDialog()
    onenter(input.value.trim())
  }
  showDialog(label, form)
}

/** An entry of a list in a dialog. Choosing it closes the dialog. */
export function entry(title: string, detail: string, onchoose: () => void): HTMLButtonElement {
  const onclick = () => {
    closeDialog()
    onchoose()
  }
  return h('button', { className: 'entry', onclick },
    h('b', '', title), detail && h('small', '', detail))
}

export function notify(text: string): void {
  const notice = document.body.appendChild(h('p', { className: 'notice', role: 'status' }, text))
  setTimeout(() => notice.remove(), 5000)
}

/** Shown only for work that takes long enough to notice. */
export class ProgressBox {
  private readonly text = h('span')
  private readonly bar = h('progress')
  private readonly cancel: HTMLButtonElement
  private readonly element: HTMLElement
  private timer?: ReturnType<typeof setTimeout>

  constructor(oncancel: () => void) {
    this.cancel = button('', oncancel)
    this.element = h('div', { className: 'progress', role: 'status', hidden: true },
      h('div', '', this.text, this.bar), this.cancel)
    document.body.append(this.element)
  }

  get isShown(): boolean {
    return !this.element.hidden
  }

  show(progress?: { part: number, text: string }): void {
    if (!progress) {
      clearTimeout(this.timer)
      this.timer = undefined
      this.element.hidden = true
      return
    }
    setText(this.text, progress.text)
    setText(this.cancel, say('Cancel'))
    if (progress.part < 0) this.bar.removeAttribute('value')
    else this.bar.value = progress.part
    this.timer ??= setTimeout(() => { this.element.hidden = false }, 300)
  }
}
