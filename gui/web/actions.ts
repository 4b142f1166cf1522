// The dialogs in which a user picks a target, an action on it, or a file to save.

import type { App } from './app.js'
import { entry, showDialog } from './dialogs.js'
import { button, h } from './dom.js'
import { say } from './preferences.js'
import type { Action, Reply } from './protocol.js'

export function showTargets(app: App, targets: NonNullable<Reply['targets']>): void {
  const entries = targets.map(({ entity, name, state }) =>
    entry(name, state, () => void app.command({ do: 'actions', entity })))
  showDialog(say('Choose a target'), ...entries, entries.length === 0 && h('p', '',
    say('No action is possible at this moment. Move to another one, or undo your last action.')))
}

export function showActions(app: App, { entity, actions }: NonNullable<Reply['menu']>): void {
  const act = (action: Action, choice?: string) =>
    void app.command({ do: 'act', entity, act: action.id, choice })
  const choose = (action: Action) => action.choices.length === 1 ? act(action) : showDialog(
    action.title, ...action.choices.map(({ id, title }) => entry(title, '', () => act(action, id))))
  const possible = actions.filter(action => !action.whyNot)
  const refused = actions.filter(action => action.whyNot)
  showDialog(
    say('Choose an action'),
    ...possible.map(action => entry(action.title, action.meaning, () => choose(action))),
    refused.length > 0 && h('details', { open: possible.length === 0 },
      h('summary', '', say('Not possible now')),
      ...refused.map(({ title, whyNot }) => h('p', '', title, h('small', '', whyNot)))))
}

export function showChoices(app: App, { title, entries }: NonNullable<Reply['choose']>): void {
  showDialog(title, ...entries.map(({ text, detail = '', request }) =>
    entry(text, detail, () => void app.command(request))))
}

/** Opens the run of a lesson as a document. */
export const editButton = (app: App): HTMLElement =>
  button(say('Edit'), () => void app.command({ do: 'document' }))

export function showSaving(app: App, isLesson: boolean): void {
  const save = (kind: string) => () => void app.command({ do: 'save', kind })
  showDialog(
    say('Save'),
    entry(say('Scenario'), say('This run with your actions, for brokerscope run.'), save('scenario')),
    entry(say('Trace'), say('Every event of this run, for brokerscope replay.'), save('trace')),
    isLesson && entry(say('Lesson'), say('The file that this lesson is written in.'), save('lesson')))
}
