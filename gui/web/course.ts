// The course page: its tracks, the lessons and labs of the chosen one, and the answers to hand in.

import type { App } from './app.js'
import type { Page } from './page.js'
import { linkTo, listPage, nothingFound, searchBox, section } from './catalog.js'
import { entry, notify, showDialog } from './dialogs.js'
import { button, fill, h } from './dom.js'
import { saveFile } from './files.js'
import { say } from './preferences.js'
import type { Course, LessonCard, Module, Track } from './protocol.js'
import { describeStudent } from './student.js'

const inMinutes = (minutes: number | string) => say('{} min', minutes)

const linkToStep = ({ id, step }: LessonCard) => linkTo('lesson', id) + (step > 0 ? `&step=${step + 1}` : '')

function lessonCard(card: LessonCard) {
  const { title, question, minutes, isLab, isFinished, hasFailed, step } = card
  return h('a', { className: isLab ? 'card lab' : 'card', href: linkToStep(card) },
    h('b', '', title), h('span', '', question),
    h('small', '', isLab && say('Lab · '), inMinutes(minutes),
      step > 0 && say(' · at step {}', step + 1),
      hasFailed ? h('span', 'mistake', say(' ✗ not passed'))
        : isFinished && h('span', 'good', say(' ✓ finished'))))
}

function moduleSection({ title, question, lessons, further, labs, discuss, from, to }: Module) {
  const part = section(discuss ? `${title} · ${inMinutes(`${from}–${to}`)}` : title, question,
    [...lessons, ...labs].map(lessonCard))
  if (discuss) part.append(h('p', 'discuss', h('b', '', say('Discuss: ')), discuss))
  if (further.length > 0) {
    part.append(h('details', '',
      h('summary', '', say('Optional lessons ({})', further.length)),
      h('div', 'cards', ...further.map(lessonCard))))
  }
  return part
}

function answersForm(app: App, { name, student, marks }: Course, onchange: (student: string) => void) {
  const field = (label: string, value: string) =>
    h('input', { value, placeholder: label, ariaLabel: label, maxLength: 200 })
  const input = Object.assign(field(say('Your name'), name), { required: true })
  const id = field(say('Student ID, for labs'), student)
  id.onchange = () => onchange(id.value)
  const save = async () => {
    saveFile(`${input.value}.json`, await describeStudent(app, { name: input.value }))
    notify(say('Saved to your Downloads folder. Submit this file to your teacher.'))
  }
  const onsubmit = (event: Event) => {
    event.preventDefault()
    save().catch(app.report)
  }
  const startAfresh = async () => {
    saveFile(`${input.value || 'answers'}.json`, await describeStudent(app, {}))
    await describeStudent(app, { startsAfresh: true })
    location.reload()
  }
  const askToStartAfresh = () => showDialog(say('Start as another student'),
    entry(say('Save these answers, and start afresh'),
      say('To continue with them later, open the saved file.'), () => void startAfresh().catch(app.report)))
  return h('section', 'answers', h('h2', '', say('Your answers')),
    marks && h('p', '', marks),
    h('p', 'quiet', say('They stay in this browser. Only the first answer to each question counts. ' +
        'A lab counts only for the ID with which you did it.')),
    h('form', { className: 'row', onsubmit }, input, id,
      h('button', '', say('Save my answers'))),
    marks && button(say('Start as another student'), askToStartAfresh))
}

export async function coursePage(app: App): Promise<Page> {
  let course = await app.remote.call<Course>({ do: 'course' })
  const [tracks, list] = [h('div', 'cards tracks'), h('div')]
  const start = h('a', 'button primary')
  const change = (fields: { student?: string, track?: string }) => void describeStudent(app, fields)
    .then(async () => {
      course = await app.remote.call<Course>({ do: 'course' })
      box.value = ''
      show()
    }).catch(app.report)
  const trackCard = ({ id, title, summary, minutes, isChosen }: Track) =>
    h('button', {
      className: 'card', ariaPressed: String(isChosen), onclick: () => change({ track: isChosen ? '' : id }),
    }, h('b', '', title), h('span', '', summary), h('small', '', inMinutes(minutes)))
  const show = () => {
    fill(tracks, ...only ? [] : course.tracks.map(trackCard))
    fill(list, ...course.modules.map(moduleSection))
    const core = course.modules.flatMap(module => module.lessons)
    const next = core.find(one => !one.isFinished)
    start.hidden = !next
    start.href = next ? linkToStep(next) : ''
    fill(start, next === core[0] && !next?.step ? say('Start: ') : say('Continue: '), next?.title)
  }
  const search = async (text: string) => {
    if (!text) return show()
    const { lessons } = await app.remote.call<{ lessons: string[] }>({ do: 'search', text })
    if (box.value.trim() !== text) return
    const cards = lessons.flatMap(id => course.all.find(one => one.id === id) ?? []).map(lessonCard)
    fill(list, cards.length > 0 ? section(say('Lessons'), '', cards) : nothingFound())
  }
  const box = searchBox(say('Ask: why did a record arrive twice?'),
    text => void search(text).catch(app.report))
  // A site for one track has nothing to choose.
  const only = course.tracks.length === 1 ? course.tracks.find(one => one.isChosen) : undefined
  show()
  const glossary = h('a', { className: 'button', href: '#glossary' }, say('Glossary'))
  return listPage(only?.title ?? say('Learn message queues with Kafka'),
    only?.summary ?? say('Each lesson asks for your prediction, shows the result and lets you break the cluster.'),
    tracks, h('div', 'row', box, glossary, start), list,
    answersForm(app, course, student => change({ student })))
}
