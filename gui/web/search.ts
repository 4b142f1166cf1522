// Shows the page of a run's fault search, and asks the engine for one slice of it after another.

import type { App } from './app.js'
import { BlockView } from './blocks.js'
import { h, iconButton } from './dom.js'
import { say } from './preferences.js'
import type { Request, Search } from './protocol.js'

export class SearchPanel {
  readonly element: HTMLElement
  private readonly view = new BlockView('', request => void this.ask(request))
  private isAdvancing = false

  constructor(private readonly app: App) {
    const close = iconButton('close', say('Close the search'), () => {
      this.element.hidden = true
      void this.ask({ do: 'stop-search' })
    }, 'flat')
    this.element = h('div', { className: 'search', hidden: true }, this.view.element, close)
  }

  open(): void {
    this.element.hidden = false
    void this.ask({ do: 'open-search' })
  }

  /** Call it when the run has changed, because the result may no longer be about it. */
  refresh(): void {
    if (!this.element.hidden) void this.ask({ do: 'search-page' })
  }

  private async ask(request: Request): Promise<void> {
    // These change the run, and thereby refresh this page.
    if (request.do === 'minimize' || request.do === 'leave-view') return this.app.command(request)
    try {
      if (await this.show(request) && !this.isAdvancing) await this.advance()
    } catch (error) {
      if (this.element.isConnected) this.app.report(error)
    }
  }

  private async advance(): Promise<void> {
    this.isAdvancing = true
    try {
      while (this.element.isConnected && await this.show({ do: 'search-more' })) continue
    } finally {
      this.isAdvancing = false
    }
  }

  /** Whether the search is running. */
  private async show(request: Request): Promise<boolean> {
    const { page, isRunning } = await this.app.remote.call<Search>(request)
    this.view.show(page)
    this.view.element.querySelector('[data-id=searchResult]')?.setAttribute('role', 'status')
    return isRunning
  }
}
