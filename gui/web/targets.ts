// The things in a picture that can be pressed. A pointer hits them on the canvas. For the keyboard
// and for screen readers, each also has an invisible button at its place.

import { h } from './dom.js'
import { unit } from './painter.js'
import type { Pane } from './protocol.js'

export interface Target { id: string, label: string, box: DOMRect }

/** How far beside a small thing a finger may land, in pixels. */
const fingerReach = 14

export function targetsOf(panes: Pane[]): Target[] {
  return panes.flatMap(pane => pane.entities.map(([id, x, y, width, height, name, state]) => {
    const scale = pane.scale * unit
    const box = new DOMRect(pane.x + x * scale, pane.y + y * scale, width * scale, height * scale)
    return { id, label: state ? `${name}, ${state}` : name, box }
  }))
}

/** The topmost target at the point, or for a finger the nearest one within reach. */
export function hit(targets: Target[], x: number, y: number, isFinger: boolean) {
  let found: Target | undefined
  let nearest = isFinger ? fingerReach : 0
  for (const target of targets) {
    const { left, right, top, bottom } = target.box
    const distance = Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom))
    if (distance <= nearest) [found, nearest] = [target, distance]
  }
  return found
}

export class TargetButtons {
  readonly element = h('div', 'targets')
  private buttons = new Map<string, { button: HTMLButtonElement, style: string }>()

  constructor(private readonly press: (id: string) => void) {}

  /** Buttons that stay are kept, and so is the focus. */
  show(targets: Target[]): void {
    const wanted = new Map(targets.map(target => [target.id, target]))
    for (const [id, { button }] of this.buttons) {
      if (wanted.has(id)) continue
      button.remove()
      this.buttons.delete(id)
    }
    let previous: Element | undefined
    for (const { id, label, box } of wanted.values()) {
      const known = this.buttons.get(id) ?? this.add(id, previous)
      const style = `left:${box.x}px;top:${box.y}px;width:${box.width}px;height:${box.height}px`
      if (known.style !== style) known.button.style.cssText = known.style = style
      if (known.button.ariaLabel !== label) known.button.ariaLabel = label
      previous = known.button
    }
  }

  /** The first one whose ID starts like this. */
  focus(prefix: string): void {
    this.element.querySelector<HTMLElement>(`[data-entity^="${prefix}"]`)
      ?.focus({ preventScroll: true })
  }

  private add(id: string, previous?: Element) {
    const known = { button: h('button', { onclick: () => this.press(id) }), style: '' }
    known.button.dataset.entity = id
    if (previous) previous.after(known.button)
    else this.element.prepend(known.button)
    this.buttons.set(id, known)
    return known
  }
}
