// The live sandbox's page. The engine draws all of it.

import { editButton } from './actions.js'
import type { App } from './app.js'
import type { Page } from './page.js'
import { h } from './dom.js'
import { Stage } from './stage.js'

export function sandboxPage(app: App): Page {
  const stage = new Stage(app)
  // Records come and go, so the keyboard reaches them through the scoreboard.
  stage.reaches = ['button:', 'node:', 'group:', 'partition:']
  return {
    element: h('main', 'sandbox', stage.element),
    commands: [editButton(app)],
    stage,
    onKey: event => stage.onKey(event),
  }
}
