// The audit page: configuration files in, the engine's report out.

import type { App } from './app.js'
import type { Page } from './page.js'
import { button, choice, fill, h, iconButton } from './dom.js'
import { checkSize, chooseFiles, saveFile } from './files.js'
import { say } from './preferences.js'
import type { Audit } from './protocol.js'

interface PastedFile { name: string, text: string }
const filesKey = 'brokerscope.audit'

/** They can hold passwords, so only this tab keeps them. */
function keptFiles(): PastedFile[] | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(filesKey) ?? '') as PastedFile[]
  } catch {
    return undefined
  }
}

function keepFiles(): void {
  try {
    sessionStorage.setItem(filesKey, JSON.stringify(files))
  } catch {
    // They are in memory.
  }
}

const files = keptFiles() ?? [{ name: 'producer.properties', text: '' }]
let latest: Audit | undefined
let isFull = false
const libraries = ['', 'java', 'java-2.8', 'librdkafka', 'kafkajs', 'sarama']
let library = 0
const filesMax = 20

/** The report is the engine's own escaped HTML. Its frame runs no scripts either way. */
function reportFrame(html: string): HTMLElement {
  const frame = h('iframe', { title: say('Audit report') })
  frame.sandbox.add('allow-same-origin')
  frame.src = URL.createObjectURL(new Blob([html], { type: 'text/html' }))
  frame.onload = () => {
    const body = frame.contentDocument?.body
    if (!body) return
    new ResizeObserver(() => { frame.height = String(body.scrollHeight) }).observe(body)
  }
  return frame
}

function report(app: App, { html, replays }: Audit): HTMLElement[] {
  const watch = replays.map(({ name, check, text }) =>
    button(say('Watch {}', name), () => void app.go({ text, check })))
  const save = button(say('Save the report'), () => saveFile('audit.html', html))
  return [reportFrame(html), h('div', 'row', ...watch, save)]
}

function editor(file: PastedFile, onchange: () => void, onremove: () => void): HTMLElement {
  const name = h('input', { value: file.name, ariaLabel: say('File name') })
  const text = h('textarea', { value: file.text, rows: 7, spellcheck: false,
    ariaLabel: say('File content'), placeholder: 'acks=1\nenable.idempotence=false' })
  name.oninput = text.oninput = () => {
    Object.assign(file, { name: name.value, text: text.value })
    onchange()
  }
  return h('div', 'card', h('div', 'row', name,
    iconButton('close', say('Remove this file'), onremove, 'flat')), text)
}

export function auditPage(app: App): Page {
  const editors = h('div', 'cards')
  const result = h('section', 'report', ...latest ? report(app, latest) : [])
  // A verdict must not stand next to files or options that it is not about.
  let changes = 0
  const outdate = () => {
    ++changes
    latest = undefined
    fill(result)
    keepFiles()
  }
  const showFiles = () => fill(editors, ...files.map((file, place) => editor(file, outdate, () => {
    files.splice(place, 1)
    outdate()
    showFiles()
  })))
  const add = (file: PastedFile) => {
    const limit = say('An audit takes at most {} files.', filesMax)
    if (files.length < filesMax) files.push(file)
    else app.report(limit)
    outdate()
    showFiles()
  }
  const onFiles = async (dropped: File[]) => {
    for (const file of dropped) await checkSize(file, false)
    files.splice(0, files.length, ...files.filter(({ text }) => text))
    for (const file of dropped) add({ name: file.name, text: await file.text() })
  }
  const run = async () => {
    outdate()
    const before = changes
    const given = files.filter(({ text }) => text.trim())
    for (const { name, text } of given) await checkSize(new File([text], name), false)
    const audit = await app.remote.call<Audit>(
      { do: 'audit', files: given, isFull, client: libraries[library] })
    if (changes !== before) return
    latest = audit
    fill(result, ...report(app, latest))
    result.scrollIntoView({ block: 'start' })
  }
  showFiles()
  const title = say('Audit your configuration')
  document.title = `${title} · Brokerscope`
  const element = h('main', 'list audit', h('div', '',
    h('h1', '', title),
    h('p', 'lead', say('Find out whether your settings can lose, duplicate or reorder records. Paste or drop ' +
      'broker, client, framework, Compose, Kubernetes or Terraform files. ' +
      'They never leave this machine.')),
    editors,
    h('div', 'row',
      button(say('Add files…'),
        () => chooseFiles(true, all => void onFiles(all).catch(app.report))),
      button(say('Paste another file'),
        () => add({ name: 'server.properties', text: '' })),
      choice(say('Faults'),
        [say('One broker fails'), say('All faults (slower)')],
        Number(isFull), chosen => {
          isFull = chosen === 1
          outdate()
        }),
      choice(say('Client'), libraries.map(name => name || say('Detect the client')),
        library, chosen => {
          library = chosen
          outdate()
        }),
      button(say('Run the audit'), () => void run().catch(app.report), 'primary')),
    result))
  return { element, onFiles }
}
