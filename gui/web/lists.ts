// The pages without a stage: the course, the glossary, the library and the audit. The engine
// describes them. This does what needs the browser: its storage, its files and its dialogs.

import type { App } from './app.js'
import { BlockView } from './blocks.js'
import { entry, notify, showDialog } from './dialogs.js'
import { h } from './dom.js'
import { checkSize, chooseFiles, saveFile } from './files.js'
import { auditChoices, auditFiles, keptWork } from './kept_work.js'
import type { Page } from './page.js'
import { look, say } from './preferences.js'
import type { Request } from './protocol.js'
import { describeStudent } from './student.js'

/** `intercept` returns true for the actions that the engine need not hear of. */
async function listPage(
  app: App, name: string, intercept: (action: Request) => boolean = () => false, more = () => ({}),
) {
  const view = new BlockView(name, action => { if (!intercept(action)) send(action).catch(app.report) })
  const send = async (action?: Request, extra = {}) => {
    const reply = await view.ask(app.remote, { do: name, action, ...more(), ...extra })
    document.title = `${reply.page.label} · Brokerscope`
    if (reply.files) auditFiles.set(reply.files)
    await app.serve(reply)
  }
  await send()
  return { element: h('main', 'list', view.element), send }
}

async function handIn(app: App): Promise<void> {
  const { text, name } = await describeStudent(app, {})
  if (!name.trim()) {
    document.querySelector<HTMLElement>('[data-id=studentName]')?.focus()
    return notify(say('Enter your name first.'))
  }
  saveFile(`${name}.json`, text)
  notify(say('Saved to your Downloads folder. Submit this file to your teacher.'))
}

async function startAfresh(app: App): Promise<void> {
  const { text, name } = await describeStudent(app, {})
  saveFile(`${name || 'answers'}.json`, text)
  await describeStudent(app, { startsAfresh: true })
  location.reload()
}

/** A site has the manual only if its publisher has put it there. */
async function offerManual({ element }: Page): Promise<void> {
  const response = await fetch('manual/', { method: 'HEAD' }).catch(() => undefined)
  if (response?.ok) element.append(h('p', 'manual', h('a', { className: 'button', href: 'manual/' }, say('The manual, with its exercises'))))
}

export async function coursePage(app: App): Promise<Page> {
  const page = await lessonList(app)
  void offerManual(page)
  return page
}

const lessonList = (app: App): Promise<Page> => listPage(app, 'course', action => {
  // IDs that look alike must select the same labs.
  if (action.do === 'set-student') action.value = String(action.value).normalize('NFKC')
  if (action.do === 'save-answers') handIn(app).catch(app.report)
  else if (action.do === 'start-afresh') {
    showDialog(say('Start as another student'), entry(say('Save these answers, and start afresh'),
      say('To continue with them later, open the saved file.'), () => void startAfresh(app).catch(app.report)))
  } else return false
  return true
})

export const glossaryPage = (app: App): Promise<Page> => listPage(app, 'glossary')

export function libraryPage(app: App): Promise<Page> {
  const kept = keptWork()
  const recent = kept.map(({ continues, changedAt }) =>
    continues + (changedAt ? ` · ${new Date(changedAt).toLocaleString(look.language)}` : ''))
  return listPage(app, 'library', action => {
    if (action.do !== 'open-recent') return false
    const { text, sandbox, variant, at, live, shows } = kept[Number(action.value)]
    void app.go({ text, sandbox, variant, at, live, shows })
    return true
  }, () => ({ recent }))
}

export async function auditPage(app: App): Promise<Page> {
  const onFiles = async (dropped: File[]) => {
    for (const file of dropped) await checkSize(file, false)
    const added = await Promise.all(dropped.map(async file => ({ name: file.name, text: await file.text() })))
    await page.send(undefined, { added })
  }
  const page = await listPage(app, 'audit', ({ do: verb, target, value }) => {
    // Typing is stored at once, because the engine may be busy, and then be canceled.
    const field = { 'edit-file': 'text', 'name-file': 'name' }[verb]
    if (field) auditFiles.set(auditFiles.get()?.map((file, place) => String(place) === target ? { ...file, [field]: value } : file))
    if (verb === 'set-faults' || verb === 'set-client') auditChoices.set({ ...auditChoices.get(), [verb]: value })
    if (verb === 'choose-files') chooseFiles(true, all => void onFiles(all).catch(app.report))
    return verb === 'choose-files'
  }, () => ({ files: auditFiles.get() }))
  for (const [verb, value] of Object.entries(auditChoices.get() ?? {})) await page.send({ do: verb, value })
  return { element: page.element, onFiles }
}
