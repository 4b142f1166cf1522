// A canvas that paints the engine's panes, and sends it what is pressed there.

import type { App } from './app.js'
import { h } from './dom.js'
import { paint } from './painter.js'
import type { Pane } from './protocol.js'
import { hit, type Target, TargetButtons, targetsOf } from './targets.js'

export class Surface {
  readonly canvas = h('canvas')
  readonly buttons = new TargetButtons(id => void this.press(id, 0.5))
  targets: Target[] = []
  /** While the engine seeks, only the latest position of a drag is kept. */
  private sought?: number
  private dragging?: Promise<void>

  constructor(private readonly app: App) {
    const targetAt = (event: PointerEvent) =>
      hit(this.targets, event.offsetX, event.offsetY, event.pointerType === 'touch')
    const across = ({ box }: Target, { offsetX }: MouseEvent) => (offsetX - box.x) / box.width
    // What was under the pointer when it went down: by the time of the click, a message has moved.
    let pressed: Target | undefined
    let hasDragged = false
    const isEnd = (target?: Target) => target?.id.startsWith('fault-end:') ?? false
    this.canvas.onpointerdown = event => {
      pressed = targetAt(event)
      hasDragged = false
      if (isEnd(pressed)) this.canvas.setPointerCapture(event.pointerId)
    }
    this.canvas.onclick = event => {
      if (pressed && !isEnd(pressed)) void this.press(pressed.id, across(pressed, event))
    }
    this.canvas.onpointerup = event => {
      if (pressed && hasDragged && isEnd(pressed)) void this.drop(pressed.id, this.onAxis(event))
    }
    this.canvas.onpointermove = event => {
      if (event.buttons === 1 && pressed && (pressed.id === 'time' || isEnd(pressed))) {
        hasDragged = true
        void this.drag(pressed.id, this.onAxis(event))
      }
      const target = targetAt(event)
      this.canvas.title = target?.label ?? ''
      this.canvas.style.cursor = isEnd(target) ? 'ew-resize' : target && !target.id.startsWith('mark:') ? 'pointer' : ''
    }
  }

  /** The keyboard gets the entities whose IDs start with one of `reaches`. */
  show(panes: Pane[], reaches: string[]): void {
    paint(this.canvas, panes)
    this.targets = targetsOf(panes)
    this.buttons.show(this.targets.filter(({ id }) => reaches.some(to => id.startsWith(to))))
  }

  private press(entity: string, across: number): Promise<void> {
    return this.app.command({ do: 'press', entity, across })
  }

  /** From 0 to 1. */
  private onAxis({ offsetX }: MouseEvent): number {
    const box = this.targets.find(({ id }) => id === 'time')?.box
    return box ? (offsetX - box.x) / box.width : 0
  }

  private async drag(entity: string, across: number): Promise<void> {
    const isBusy = this.sought !== undefined
    this.sought = across
    if (isBusy) return
    this.dragging = (async () => {
      for (let sent; sent !== this.sought;) await this.press(entity, sent = this.sought ?? across)
      this.sought = undefined
    })()
    await this.dragging
  }

  private async drop(entity: string, across: number): Promise<void> {
    await this.dragging
    await this.press(entity, across)
    await this.app.command({ do: 'drop' })
  }
}
