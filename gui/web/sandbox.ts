// The sandbox page. The engine draws all of it, so this only adds the keys.

import type { App } from './app.js'
import type { Page } from './page.js'
import { h } from './dom.js'
import { Stage } from './stage.js'

const tools =
  ['crash', 'power-loss', 'isolate', 'pause', 'restart', 'drop-request', 'drop-response']
const controls: Record<string, string> = {
  ' ': 'play', 'ArrowLeft': 'back', 'ArrowRight': 'forward', 'End': 'live', '[': 'slower',
  ']': 'faster', 'Escape': 'cancel',
}

function controlOf({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): string | undefined {
  if (ctrlKey || metaKey) return { z: shiftKey ? 'redo' : 'undo', s: 'save' }[key.toLowerCase()]
  return shiftKey && key === 'ArrowLeft' ? 'rewind' : controls[key] ?? tools[Number(key) - 1]
}

export function sandboxPage(app: App): Page {
  const stage = new Stage(app)
  // Records come and go, so the keyboard reaches them through the scoreboard.
  stage.reaches = ['button:', 'node:', 'group:', 'partition:']
  return {
    element: h('main', 'sandbox', stage.element),
    stage,
    onKey(event) {
      const control = controlOf(event)
      if (!control) return false
      void app.command({ do: 'press', entity: `button:${control}` })
      if (tools.includes(control)) stage.buttons.focus('node:broker-')
      return true
    },
  }
}
