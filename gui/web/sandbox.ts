// The live sandbox's page. The engine draws all of it, except for the settings that Edit opens.

import type { App } from './app.js'
import { button, h } from './dom.js'
import type { Page } from './page.js'
import { say } from './preferences.js'
import { SettingsPanel } from './settings.js'
import { Stage } from './stage.js'

export function sandboxPage(app: App): Page {
  const stage = new Stage(app)
  // Records come and go, so the keyboard reaches them through the scoreboard.
  stage.reaches = ['button:', 'node:', 'group:', 'partition:']
  const settings = new SettingsPanel(app, () => void app.command({ do: 'settings' }))
  const panel = h('section', { className: 'edit', hidden: true }, settings.element)
  const onCommand = () => { if (!panel.hidden) void settings.refresh() }
  const edit = button(say('Edit'), () => {
    panel.hidden = !panel.hidden
    edit.ariaPressed = String(!panel.hidden)
    onCommand()
  })
  return {
    element: h('main', 'sandbox', panel, stage.element),
    commands: [edit],
    stage,
    onCommand,
    onKey: event => stage.onKey(event),
  }
}
