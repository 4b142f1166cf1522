// The canvas of a page. It asks the engine for frames while something moves, and paints one while
// the worker computes the next.

import type { App } from './app.js'
import { h, setText } from './dom.js'
import type { Frame, State } from './protocol.js'
import { Surface } from './surface.js'

/** After a stall, the run continues where it was. */
const frameSecondsMax = 0.1

/** In the order of the keys 1 to 8. */
const tools = [
  'crash', 'power-loss', 'isolate', 'pause', 'restart', 'drop-request', 'drop-response', 'other',
]
const controls: Record<string, string> = {
  ' ': 'play', 'ArrowLeft': 'back', 'ArrowRight': 'forward', 'Home': 'start', 'End': 'live',
  '[': 'slower', ']': 'faster', 't': 'real-time', 'Escape': 'cancel',
}

function controlOf({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): string | undefined {
  if (ctrlKey || metaKey) return { z: shiftKey ? 'redo' : 'undo', s: 'save' }[key.toLowerCase()]
  const jump = shiftKey ? { ArrowLeft: 'rewind', ArrowRight: 'next-mark' }[key] : undefined
  return jump ?? controls[key] ?? tools[Number(key) - 1]
}

export class Stage {
  readonly picture: Surface
  private readonly bar: Surface
  /** Its size is the space that the page offers. The canvas can be taller. */
  private readonly space = h('div', 'space')
  /** The timeline draws the clock, but a screen reader cannot see it there. */
  private readonly clock = h('b', 'unseen')
  private readonly event = h('span')
  readonly element: HTMLElement
  readonly transport: HTMLElement
  /** The beginnings of the IDs that the keyboard reaches. */
  reaches = ['button:', 'node:', 'partition:']
  onState: (state: State) => void = () => {}

  private unpainted?: Frame
  private isWanted = true
  private isAsking = false
  private isScheduled = false
  private isRunning = false
  private movingSince?: number
  private readonly resizes = new ResizeObserver(() => this.refresh())

  constructor(private readonly app: App) {
    this.picture = new Surface(app)
    this.bar = new Surface(app)
    this.element = h('div', 'stage', this.space, this.picture.canvas, this.picture.buttons.element)
    this.transport = h('div', 'transport',
                       h('p', 'event', this.clock, this.event),
                       h('div', 'timeline', this.bar.canvas, this.bar.buttons.element))
  }

  /** Whether it has used the key. The sandbox, which has no clock here, lists no targets. */
  onKey(event: KeyboardEvent): boolean {
    if (event.key === 'a' && !event.ctrlKey && !event.metaKey && this.clock.textContent) {
      void this.app.command({ do: 'targets' })
      return true
    }
    const control = controlOf(event)
    if (!control) return false
    void this.app.command({ do: 'press', entity: `button:${control}` })
    if (tools.includes(control)) this.picture.buttons.focus('node:broker-')
    return true
  }

  start(): void {
    this.isRunning = true
    this.resizes.observe(this.space)
    this.resizes.observe(this.transport)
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
        barWidth: this.transport.clientWidth,
      })
      this.movingSince = frame.isMoving ? now : undefined
      this.isWanted ||= frame.isMoving
      this.unpainted = frame
      setText(this.clock, frame.state.playback?.clock ?? '')
      setText(this.event, frame.state.playback?.event ?? '')
      this.onState(frame.state)
      this.schedule()
    } catch (error) {
      this.app.report(error)
    } finally {
      this.isAsking = false
    }
  }

  private show(frame: Frame): void {
    this.picture.show(frame.panes, this.reaches)
    if (frame.timeline.length > 0) this.bar.show(frame.timeline, ['button:'])
  }
}
