// The live sandbox's page: the stage and the transport bar of any run, and the engine's pages.

import type { App } from './app.js'
import { BlockView } from './blocks.js'
import { button, h } from './dom.js'
import type { Page } from './page.js'
import { say } from './preferences.js'
import type { Request } from './protocol.js'
import { SettingsPanel } from './settings.js'
import { Stage } from './stage.js'

export function sandboxPage(app: App): Page {
  const stage = new Stage(app)
  // Records come and go, so the keyboard reaches them through the scoreboard.
  stage.reaches = ['button:', 'node:', 'group:', 'partition:']
  // On a phone, the stage may have scrolled out of sight.
  const showStage = () => stage.element.scrollIntoView({ block: 'start' })
  let wasPressed = false
  const use = async (request: Request) => {
    await app.command(request)
    wasPressed = true
    if (request.value === 'button:break' || request.value === 'button:remedy') showStage()
  }
  const [callout, controls] = ['callout', 'controls'].map(name => new BlockView(name, request => void use(request)))
  callout.element.role = 'status'
  stage.onState = state => {
    if (state.callout) callout.show(state.callout)
    if (state.controls) controls.show(state.controls)
    if (state.waitsOnStage && wasPressed) showStage()
    wasPressed = false
  }
  const settings = new SettingsPanel(app, () => void app.command({ do: 'settings' }))
  const panel = h('section', { className: 'edit', hidden: true }, settings.element)
  const onCommand = () => { if (!panel.hidden) void settings.refresh() }
  const edit = button(say('Edit'), () => {
    panel.hidden = !panel.hidden
    edit.ariaPressed = String(!panel.hidden)
    onCommand()
  })
  return {
    element: h('main', 'sandbox', panel, stage.element, callout.element, stage.transport, controls.element),
    commands: [edit],
    stage,
    onCommand,
    onKey: event => stage.onKey(event),
  }
}
