// A document's settings as a form. The engine puts a change into its text, and reruns it.

import type { App } from './app.js'
import { searchBox } from './catalog.js'
import { button, fill, h } from './dom.js'
import { say } from './preferences.js'
import type { Request, SettingField, SettingsForm } from './protocol.js'
import { Interrupted } from './remote.js'

export class SettingsPanel {
  readonly element: HTMLElement
  private readonly filter = searchBox(
    say('Find any setting by its name or meaning'), () => void this.refresh())
  private readonly form = h('div', 'form')
  private readonly refusal = h('p', { className: 'error harm', role: 'alert' })

  constructor(private readonly app: App, private readonly onChanged: () => void) {
    const name = h('input', { placeholder: say('Name'), ariaLabel: say('Name') })
    const add = (part: number) => async () => {
      if (await this.change({ do: 'add', part, name: name.value.trim() })) name.value = ''
    }
    const adders = [say('+ Topic'), say('+ Producer'), say('+ Consumer')]
    this.element = h('div', 'settings', this.filter, this.form, this.refusal,
      h('div', 'row', name, ...adders.map((text, part) => button(text, () => void add(part)()))))
  }

  async refresh(): Promise<void> {
    const form = await this.app.remote.call<SettingsForm>({ do: 'settings', filter: this.filter.value })
      .catch(this.app.report)
    if (!form) return
    fill(this.form,
      ...form.sections.flatMap(({ title, removal, fields }) => [
        h('div', 'row', h('h2', '', title), removal && Object.assign(
          button(say('Remove'), () => void this.change({ do: 'set', setting: removal }), 'flat'),
          { ariaLabel: say('Remove: {}', title) })),
        ...fields.map(field => this.field(title, field))]),
      form.omitted > 0 && h('p', 'quiet', say('{} more. Type a name above to find them.', form.omitted)),
      form.sections.length === 0 && h('p', 'quiet', say('No modeled setting matches.')))
  }

  private field(section: string, { name, path, value, fallback, meaning, choices }: SettingField) {
    const input = h('input', { value, placeholder: fallback, ariaLabel: `${section}: ${name}` })
    input.onchange = () => void this.change({ do: 'set', setting: `${path}=${input.value.trim() || 'null'}` })
    const list = choices.length > 0 && h('datalist', { id: path }, ...choices.map(one => h('option', '', one)))
    if (list) input.setAttribute('list', path)
    return h('label', '', h('span', '', name, h('small', '', meaning)), input, list)
  }

  private async change(request: Request): Promise<boolean> {
    try {
      await this.app.remote.call(request)
      fill(this.refusal)
      this.onChanged()
      return true
    } catch (error) {
      if (error instanceof Error && !(error instanceof Interrupted)) fill(this.refusal, error.message)
      return false
    }
  }
}
