// The dialogs in which a user picks a target, an action on it, or a file to save.

import type { App } from './app.js'
import { entry, showDialog } from './dialogs.js'
import { button, h } from './dom.js'
import { say } from './preferences.js'
import type { Action, Reply } from './protocol.js'

export function showTargets(app: App, targets: NonNullable<Reply['targets']>): void {
  const entries = targets.map(({ entity, name, state }) =>
    entry(name, state, () => void app.command({ do: 'actions', entity })))
  showDialog(say('Choose a target', '选择目标'), ...entries, entries.length === 0 && h('p', '',
    say('No action is possible at this moment. Move to another one, or undo your last action.',
      '此刻无法操作。请换一个时刻，或撤销上一个操作。')))
}

export function showActions(app: App, { entity, actions }: NonNullable<Reply['menu']>): void {
  const act = (action: Action, choice?: string) =>
    void app.command({ do: 'act', entity, act: action.id, choice })
  const choose = (action: Action) => action.choices.length === 1 ? act(action) : showDialog(
    action.title, ...action.choices.map(({ id, title }) => entry(title, '', () => act(action, id))))
  const possible = actions.filter(action => !action.whyNot)
  const refused = actions.filter(action => action.whyNot)
  showDialog(
    say('Choose an action', '选择操作'),
    ...possible.map(action => entry(action.title, action.meaning, () => choose(action))),
    refused.length > 0 && h('details', { open: possible.length === 0 },
      h('summary', '', say('Not possible now', '现在不可用')),
      ...refused.map(({ title, whyNot }) => h('p', '', title, h('small', '', whyNot)))))
}

export function showChoices(app: App, { title, entries }: NonNullable<Reply['choose']>): void {
  showDialog(title, ...entries.map(({ text, detail = '', request }) =>
    entry(text, detail, () => void app.command(request))))
}

/** Opens the run of the live sandbox or of a lesson as a document. */
export const editButton = (app: App): HTMLElement =>
  button(say('Edit', '编辑'), () => void app.command({ do: 'document' }))

export function showSaving(app: App, isLesson: boolean): void {
  const save = (kind: string) => () => void app.command({ do: 'save', kind })
  showDialog(
    say('Save', '保存'),
    entry(say('Scenario', '场景'), say('This run with your actions, for brokerscope run.',
      '本次运行及你的操作，可用于 brokerscope run。'), save('scenario')),
    entry(say('Trace', '轨迹'), say('Every event of this run, for brokerscope replay.',
      '本次运行的全部事件，可用于 brokerscope replay。'), save('trace')),
    isLesson && entry(say('Lesson', '课程'), say('The file that this lesson is written in.',
      '这一课所在的文件。'), save('lesson')))
}
