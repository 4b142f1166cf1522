// The settings of a document or of the live sandbox. The engine puts a change into its text, and reruns it.

import type { App } from './app.js'
import { BlockView } from './blocks.js'
import type { Request } from './protocol.js'

export class SettingsPanel {
  private readonly view = new BlockView('settings', action => void this.refresh(action))
  readonly element = this.view.element

  constructor(private readonly app: App, private readonly onChanged: () => void) {}

  clear(): void {
    this.view.show({ kind: 'column' })
  }

  async refresh(action?: Request): Promise<void> {
    if (action?.do === 'edit-text') return this.app.command({ do: 'document' })
    await this.view.ask(this.app.remote, { do: 'settings', action }).catch(this.app.report)
    if (action) this.onChanged()
  }
}
