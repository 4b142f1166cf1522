// The pages that list things: the course, the scenario library and the glossary.

import type { App } from './app.js'
import type { Page } from './page.js'
import { notify } from './dialogs.js'
import { fill, h } from './dom.js'
import { saveFile } from './files.js'
import { answersKey, say, store } from './preferences.js'
import type { Course, LessonCard, ScenarioCard, Term } from './protocol.js'

function listPage(title: string, lead: string, ...content: (Node | false)[]): Page {
  document.title = `${title} · Brokerscope`
  const heading = [h('h1', '', title), h('p', 'lead', lead)]
  return { element: h('main', 'list', h('div', '', ...heading, ...content)) }
}

function searchBox(placeholder: string, onchange: (text: string) => void): HTMLInputElement {
  const input = h('input', { type: 'search', placeholder, ariaLabel: placeholder })
  input.oninput = () => onchange(input.value.trim())
  return input
}

function section(title: string, lead: string, cards: HTMLElement[]): HTMLElement {
  return h('section', '', h('h2', '', title), lead && h('p', 'quiet', lead),
    h('div', 'cards', ...cards))
}

const nothingFound = () => h('p', 'quiet', say('Nothing matches your search.', '没有找到匹配的内容。'))
const linkTo = (key: string, id: string) => `#${key}=${encodeURIComponent(id)}`

function lessonCard({ id, title, question, minutes, isOptional, isFinished }: LessonCard) {
  return h('a', { className: 'card', href: linkTo('lesson', id) },
    h('b', '', title), h('span', '', question),
    h('small', '', say(`${minutes} min`, `${minutes} 分钟`),
      isOptional && say(' · optional', ' · 选学'),
      isFinished && h('span', 'good', say(' ✓ finished', ' ✓ 已完成'))))
}

function answersForm(app: App, name: string): HTMLElement {
  const label = say('Your name', '你的名字')
  const input = h('input', { value: name, required: true, placeholder: label, ariaLabel: label })
  const save = async () => {
    const { text } = await app.remote.call<{ text: string }>({ do: 'answers', name: input.value })
    store(answersKey, text)
    saveFile(`${input.value}.json`, text)
    notify(say('Saved to your Downloads folder. Submit this file to your teacher.',
      '已存到下载文件夹，把这个文件交给老师。'))
  }
  const onsubmit = (event: Event) => {
    event.preventDefault()
    save().catch(app.report)
  }
  return h('section', '', h('h2', '', say('Your answers', '你的答案')),
    h('p', 'quiet', say('They stay in this browser. Only the first answer to each question counts.',
      '答案只保存在此浏览器中。每道题只记第一次作答。')),
    h('form', { className: 'row', onsubmit }, input,
      h('button', '', say('Save my answers', '保存我的答案'))))
}

export async function coursePage(app: App): Promise<Page> {
  const { modules, name } = await app.remote.call<Course>({ do: 'course' })
  const all = modules.flatMap(module => module.lessons)
  const list = h('div')
  const search = async (text: string) => {
    if (!text) {
      return fill(list, ...modules.map(({ title, question, lessons }) =>
        section(title, question, lessons.map(lessonCard))))
    }
    const { lessons } = await app.remote.call<{ lessons: string[] }>({ do: 'search', text })
    if (box.value.trim() !== text) return
    const cards = lessons.flatMap(id => all.find(one => one.id === id) ?? []).map(lessonCard)
    fill(list, cards.length > 0 ? section(say('Lessons', '课程'), '', cards) : nothingFound())
  }
  const box = searchBox(say('Ask: why did a record arrive twice?', '提个问题：消息为什么重复？'),
    text => void search(text).catch(app.report))
  await search('')
  const next = all.find(one => !one.isFinished && !one.isOptional)
  const start = next && h('a', { className: 'button primary', href: linkTo('lesson', next.id) },
    next === all[0] ? say('Start: ', '开始：') : say('Continue: ', '继续：'), next.title)
  const glossary = h('a', { className: 'button', href: '#glossary' }, say('Glossary', '术语'))
  return listPage(say('Learn message queues with Kafka', '以 Kafka 为例学消息队列'),
    say('Each lesson asks for your prediction, shows the result and lets you break the cluster.',
      '每一课先请你预测，再展示结果，然后让你亲手弄坏集群。'),
    h('div', 'row', box, glossary, start), list, answersForm(app, name))
}

export async function libraryPage(app: App): Promise<Page> {
  const { scenarios } = await app.remote.call<{ scenarios: ScenarioCard[] }>({ do: 'library' })
  const card = ({ id, title, summary }: ScenarioCard) =>
    h('a', { className: 'card', href: linkTo('scenario', id) },
      h('b', '', title), h('span', '', summary), h('small', '', id))
  const list = h('div')
  const search = (text: string) => {
    const wanted = text.toLowerCase().split(/\s+/)
    const found = scenarios.filter(one =>
      wanted.every(word => Object.values(one).join(' ').toLowerCase().includes(word)))
    fill(list, found.length === 0 && nothingFound(),
      ...[...new Set(found.map(one => one.group))].map(group =>
        section(group, '', found.filter(one => one.group === group).map(card))))
  }
  search('')
  return listPage(say('Library', '场景库'),
    say('Each scenario reproduces one behavior or incident. Play it, add your own faults, and ' +
      'have the result explained.',
      '每个场景重现一种行为或一次事故。你可以播放它、加入自己的故障，并查看对结果的解释。'),
    h('div', 'row', searchBox(say('Search scenarios', '搜索场景'), search)), list)
}

export async function glossaryPage(app: App): Promise<Page> {
  const { terms } = await app.remote.call<{ terms: Term[] }>({ do: 'glossary' })
  return listPage(say('Glossary', '术语'),
    say('The terms of the course, in the order in which you meet them.', '课程中的术语，按出现顺序排列。'),
    h('dl', '', ...terms.flatMap(({ name, text }) => [h('dt', '', name), h('dd', '', text)])))
}
