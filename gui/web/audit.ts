// The audit page: configuration files in, the engine's report out.

import type { App } from './app.js'
import type { Page } from './page.js'
import { button, choice, fill, h, iconButton } from './dom.js'
import { checkSize, chooseFiles, saveFile } from './files.js'
import { say } from './preferences.js'
import type { Audit } from './protocol.js'

/** Kept in memory only, so that a user can watch a finding and come back. */
const files = [{ name: 'producer.properties', text: '' }]
let latest: Audit | undefined
let isFull = false
const libraries = ['', 'java', 'java-2.8', 'librdkafka', 'kafkajs', 'sarama']
let library = 0
const filesMax = 20

/** The report is the engine's own escaped HTML. Its frame runs no scripts either way. */
function reportFrame(html: string): HTMLElement {
  const frame = h('iframe', { title: say('Audit report', '审计报告') })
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
    button(say(`Watch ${name}`, `观看 ${name}`), () => void app.go({ text, check })))
  const save = button(say('Save the report', '保存报告'), () => saveFile('audit.html', html))
  return [reportFrame(html), h('div', 'row', ...watch, save)]
}

function editor(file: typeof files[number], onremove: () => void): HTMLElement {
  const name = h('input', { value: file.name, ariaLabel: say('File name', '文件名') })
  const text = h('textarea', { value: file.text, rows: 7, spellcheck: false,
    ariaLabel: say('File content', '文件内容'), placeholder: 'acks=1\nenable.idempotence=false' })
  name.oninput = text.oninput = () => Object.assign(file, { name: name.value, text: text.value })
  return h('div', 'card', h('div', 'row', name,
    iconButton('close', say('Remove this file', '移除此文件'), onremove, 'flat')), text)
}

export function auditPage(app: App): Page {
  const editors = h('div', 'cards')
  const result = h('section', 'report', ...latest ? report(app, latest) : [])
  const showFiles = () => fill(editors, ...files.map((file, place) => editor(file, () => {
    files.splice(place, 1)
    showFiles()
  })))
  const add = (file: typeof files[number]) => {
    const limit = say(`An audit takes at most ${filesMax} files.`, `一次审计最多 ${filesMax} 个文件。`)
    if (files.length < filesMax) files.push(file)
    else app.report(limit)
    showFiles()
  }
  const onFiles = async (dropped: File[]) => {
    for (const file of dropped) await checkSize(file, false)
    files.splice(0, files.length, ...files.filter(({ text }) => text))
    for (const file of dropped) add({ name: file.name, text: await file.text() })
  }
  const run = async () => {
    const given = files.filter(({ text }) => text.trim())
    for (const { name, text } of given) await checkSize(new File([text], name), false)
    latest = await app.remote.call<Audit>(
      { do: 'audit', files: given, isFull, client: libraries[library] })
    fill(result, ...report(app, latest))
    result.scrollIntoView({ block: 'start' })
  }
  showFiles()
  const title = say('Audit your configuration', '审计你的配置')
  document.title = `${title} · Brokerscope`
  const element = h('main', 'list audit', h('div', '',
    h('h1', '', title),
    h('p', 'lead', say(
      'Find out whether your settings can lose, duplicate or reorder records. Paste or drop ' +
      'broker, client, framework, Compose, Kubernetes or Terraform files. ' +
      'They never leave this machine.',
      '看看你的配置是否会导致消息丢失、重复或乱序。' +
      '可以粘贴或拖入 Broker、客户端、框架、Compose、Kubernetes 或 Terraform 文件，它们不会离开本机。')),
    editors,
    h('div', 'row',
      button(say('Add files…', '添加文件…'),
        () => chooseFiles(true, all => void onFiles(all).catch(app.report))),
      button(say('Paste another file', '再粘贴一个文件'),
        () => add({ name: 'server.properties', text: '' })),
      choice(say('Faults', '故障'),
        [say('One broker fails', '单个 Broker 故障'), say('All faults (slower)', '所有故障（较慢）')],
        Number(isFull), chosen => { isFull = chosen === 1 }),
      choice(say('Client', '客户端'), libraries.map(name => name || say('Detect the client', '自动识别客户端')),
        library, chosen => { library = chosen }),
      button(say('Run the audit', '开始审计'), () => void run().catch(app.report), 'primary')),
    result))
  return { element, onFiles }
}
