// The canvas of a page. It asks the engine for frames while something moves, and paints one while
// the worker computes the next.

import type { App } from './app.js'
import { h, setText } from './dom.js'
import { paint } from './painter.js'
import type { Frame, State } from './protocol.js'
import { hit, type Target, TargetButtons, targetsOf } from './targets.js'

/** After a stall, the run continues where it was. */
const frameSecondsMax = 0.1

export class Stage {
  private readonly canvas = h('canvas')
  /** Its size is the space that the page offers. The canvas can be taller. */
  private readonly space = h('div', 'space')
  private readonly announcement = h('p', { className: 'unseen', role: 'status' })
  readonly buttons = new TargetButtons(id => this.press(id, 0.5))
  readonly timeline = h('canvas')
  readonly timelineSpace = h('div', 'timeline', this.timeline)
  readonly element =
    h('div', 'stage', this.space, this.canvas, this.buttons.element, this.announcement)
  /** The beginnings of the IDs that the keyboard reaches. */
  reaches = ['button:', 'node:', 'partition:']
  onState: (state: State) => void = () => {}

  private targets: Target[] = []
  private unpainted?: Frame
  private isWanted = true
  private isAsking = false
  private isScheduled = false
  private isRunning = false
  private movingSince?: number
  private readonly resizes = new ResizeObserver(() => this.refresh())

  constructor(private readonly app: App) {
    const targetAt = (event: PointerEvent) =>
      hit(this.targets, event.offsetX, event.offsetY, event.pointerType === 'touch')
    // What was under the pointer when it went down: by the time of the click, a message has moved.
    let pressed: Target | undefined
    this.canvas.onpointerdown = event => { pressed = targetAt(event) }
    this.canvas.onclick = ({ offsetX }) => {
      if (pressed) this.press(pressed.id, (offsetX - pressed.box.x) / pressed.box.width)
    }
    this.canvas.onpointermove = event => {
      const target = targetAt(event)
      this.canvas.title = target?.label ?? ''
      this.canvas.style.cursor = target && !target.id.startsWith('mark:') ? 'pointer' : ''
    }
  }

  start(): void {
    this.isRunning = true
    this.resizes.observe(this.space)
    this.resizes.observe(this.timelineSpace)
    this.refresh()
  }

  stop(): void {
    this.isRunning = false
    this.resizes.disconnect()
  }

  refresh(): void {
    this.isWanted = true
    this.schedule()
  }

  private press(entity: string, across: number): void {
    void this.app.command({ do: 'press', entity, across })
  }

  private schedule(): void {
    if (this.isScheduled) return
    this.isScheduled = true
    requestAnimationFrame(now => {
      this.isScheduled = false
      if (this.isRunning && this.isWanted && !this.isAsking) void this.ask(now)
      if (this.unpainted) this.show(this.unpainted)
      this.unpainted = undefined
    })
  }

  private async ask(now: number): Promise<void> {
    this.isAsking = true
    this.isWanted = false
    try {
      const frame = await this.app.remote.call<Frame>({
        do: 'frame',
        seconds: Math.min((now - (this.movingSince ?? now)) / 1000, frameSecondsMax),
        width: this.space.clientWidth,
        height: this.space.clientHeight,
        timelineWidth: this.timelineSpace.clientWidth,
        timelineHeight: this.timelineSpace.clientHeight,
      })
      this.movingSince = frame.isMoving ? now : undefined
      this.isWanted ||= frame.isMoving
      this.unpainted = frame
      this.onState(frame.state)
      this.schedule()
    } catch (error) {
      this.app.report(error)
    } finally {
      this.isAsking = false
    }
  }

  private show(frame: Frame): void {
    paint(this.canvas, frame.panes)
    if (frame.timeline.length > 0) paint(this.timeline, frame.timeline)
    this.targets = targetsOf(frame.panes)
    this.buttons.show(this.targets.filter(({ id }) => this.reaches.some(to => id.startsWith(to))))
    setText(this.announcement, this.targets.find(({ id }) => id === 'mark:callout')?.label ?? '')
  }
}
