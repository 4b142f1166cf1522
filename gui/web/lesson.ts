// The page of a lesson: the picture, and below it the step's page. The engine's lesson player
// decides everything; this shows what it says.

import { editButton, showSaving } from './actions.js'
import type { App } from './app.js'
import { BlockView } from './blocks.js'
import type { Page } from './page.js'
import { askForText, notify } from './dialogs.js'
import { button, fill, h } from './dom.js'
import { fragmentOf } from './links.js'
import { answersKey, say, store } from './preferences.js'
import type { Lesson, Place, State } from './protocol.js'
import { Stage } from './stage.js'
import { describeStudent } from './student.js'

export class LessonPage implements Page {
  readonly element: HTMLElement
  readonly stage: Stage
  readonly heading = h('div', 'bar')
  readonly commands = [
    button(say('Save…'), () => showSaving(this.app, true), 'flat'),
    button(say('Share this run'), () => void this.app.command({ do: 'moment' }), 'flat'),
  ]

  private readonly panel = new BlockView('panel', action => void this.app.command(action))
  /** On a low phone, the question leaves too little room for a picture with many parts. */
  private readonly enlarger = button('', () => this.enlarge(!this.element.classList.contains('enlarged')), 'enlarger')
  private lesson?: Lesson
  private canStore = true
  /** The one that was last scrolled into view. */
  private verdict?: string | null

  constructor(private readonly app: App) {
    this.stage = new Stage(app)
    this.element = h('main', 'lesson', this.stage.element, this.stage.transport, this.panel.element, this.enlarger)
    this.stage.onState = state => this.take(state)
  }

  private enlarge(isLarge: boolean): void {
    this.element.classList.toggle('enlarged', isLarge)
    this.enlarger.textContent = isLarge ? say('Smaller') : say('Larger')
    this.element.scrollTop = 0
  }

  onKey(event: KeyboardEvent): boolean {
    const { key, ctrlKey, metaKey } = event
    if (ctrlKey || metaKey) return this.stage.onKey(event)
    const isDigit = /^\d$/.test(key)
    // Digits are answers, except in a challenge.
    const control = isDigit && this.lesson?.phase !== 'trying'
      ? `[data-id=answer${key}]`
      : { Enter: '.primary', PageDown: '.primary', PageUp: '[data-id=back]', h: '[data-id=hint]' }[key]
    if (!control) return this.stage.onKey(event)
    this.find(control)?.click()
    return true
  }

  private find(selector: string): HTMLElement | null {
    return this.panel.element.querySelector(selector)
  }

  private take({ lesson, place, answers }: State): void {
    if (lesson?.student === '' && place && !this.lesson) this.askForId(place)
    if (lesson) this.show(lesson)
    if (place) void fragmentOf(place).then(fragment => {
      if (this.element.isConnected) history.replaceState(null, '', fragment)
    })
    if (!answers || store(answersKey, answers) || !this.canStore) return
    this.canStore = false
    notify(say('This browser does not store your answers. Save them on the course page before you leave.'))
  }

  private askForId(place: Place): void {
    const label = say('Your student ID, which selects your variant of each lab')
    askForText(label, '', student => void describeStudent(this.app, { student: student.normalize('NFKC') })
      .then(() => this.app.go(place)).catch(this.app.report))
  }

  private show(lesson: Lesson): void {
    const { title, student, phase, step } = lesson
    const isNewStep = step !== this.lesson?.step
    const isNewPhase = phase !== this.lesson?.phase
    this.lesson = lesson
    // They would show the hidden fault of a lab.
    for (const command of this.commands) command.hidden = student !== undefined
    this.element.dataset.phase = phase
    this.element.dataset.step = String(step)
    this.element.classList.toggle('untimed', !lesson.hasTimeline)
    this.stage.reaches = ['button:', 'node:', 'partition:']
    if (lesson.takesActions) this.stage.reaches.push('message:')
    if (lesson.asksToPoint) this.stage.reaches.push('replica:', 'record:')
    // After pointing with the keyboard, Enter continues the lesson.
    if (phase === 'told' && this.stage.element.contains(document.activeElement)) {
      this.element.focus({ preventScroll: true })
    }
    this.stage.refresh()
    document.title = `${title} · Brokerscope`
    fill(this.heading, h('h1', '', title),
      student === undefined ? editButton(this.app) : h('span', 'quiet', student || say('No student ID')))
    this.panel.show(lesson.page)
    this.find('[data-id=lessonText]')?.setAttribute('aria-live', 'polite')
    if (isNewStep || (isNewPhase && this.element.classList.contains('enlarged'))) this.enlarge(false)
    const verdict = this.find('[data-id=lessonChallenge]:has(.good, .mistake), .is-answer.good')
    if (verdict?.textContent !== this.verdict) verdict?.scrollIntoView({ block: 'nearest' })
    this.verdict = verdict?.textContent
    // On a phone, the keyboard would cover the picture that the question is about.
    if (isNewStep && matchMedia('(pointer: fine)').matches) this.find('.is-number')?.focus({ preventScroll: true })
  }
}
