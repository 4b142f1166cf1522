// The page of a lesson: the picture, and below it the step's text, its question and its buttons.
// The engine's lesson player decides everything; this shows what it says.

import { editButton, showSaving } from './actions.js'
import type { App } from './app.js'
import type { Page } from './page.js'
import { askForText, notify } from './dialogs.js'
import { button, choice, fill, h } from './dom.js'
import { figures, lines, words } from './lesson_text.js'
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
    button(say('Share this run'), this.send('moment'), 'flat'),
  ]
  private readonly text = h('div', { className: 'text', ariaLive: 'polite' })
  private readonly side = h('div', 'side')
  private readonly buttons = h('div', 'buttons')
  private lesson?: Lesson
  private ticked = new Set<number>()
  private number = h('input')
  private canStore = true

  constructor(private readonly app: App) {
    this.stage = new Stage(app)
    this.element = h('main', 'lesson', this.stage.element, this.stage.transport,
      h('section', 'panel', this.text, this.side, this.buttons))
    this.stage.onState = state => this.take(state)
  }

  onKey(event: KeyboardEvent): boolean {
    const { key, ctrlKey, metaKey } = event
    if (ctrlKey || metaKey) return this.stage.onKey(event)
    const answer = this.side.querySelectorAll<HTMLElement>('.answer')[Number(key) - 1]
    const primary = this.buttons.querySelector<HTMLElement>('.primary')
    if (answer) answer.click()
    else if (key === 'Enter' || key === 'PageDown') primary?.click()
    else if (key === 'PageUp') this.send('back')()
    else if (key === 'h') this.send('hint')()
    // Digits are answers, except in a challenge.
    else if (/\d/.test(key) && this.lesson?.phase !== 'trying') return false
    else return this.stage.onKey(event)
    return true
  }

  private send(name: string, more = {}): () => void {
    return () => void this.app.command({ do: name, ...more })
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
    askForText(label, '', student => void describeStudent(this.app, { student })
      .then(() => this.app.go(place)).catch(this.app.report))
  }

  private show(lesson: Lesson): void {
    const isNewStep = lesson.step !== this.lesson?.step
    if (isNewStep) {
      this.ticked.clear()
      this.number = h('input', { type: 'number', step: '1', required: true,
        ariaLabel: say('Your answer') })
    }
    this.lesson = lesson
    // They would show the hidden fault of a lab.
    for (const command of this.commands) command.hidden = lesson.isLab
    this.element.dataset.phase = lesson.phase
    this.element.dataset.step = String(lesson.step)
    const points = lesson.phase === 'asking' && lesson.kind === 'point'
    this.stage.reaches = ['button:', 'node:', 'partition:']
    if (lesson.takesActions) this.stage.reaches.push('message:')
    if (points) this.stage.reaches.push('replica:', 'record:')
    // After pointing with the keyboard, Enter continues the lesson.
    if (lesson.phase === 'told' && this.stage.element.contains(document.activeElement)) {
      this.element.focus({ preventScroll: true })
    }
    this.stage.refresh()
    this.showBar(lesson)
    this.showText(lesson)
    fill(this.side,
      ...this.answering(lesson),
      ...lesson.settings.map(({ name, values, chosen, isEnabled }, setting) => h('label', 'row',
        h('code', '', name), Object.assign(
          choice(name, values, chosen, value => this.send('set', { setting, value })()),
          { disabled: !isEnabled }))),
      ...lines(this.app, lesson.challenge),
      figures(lesson.figures),
      ...lesson.ending.map(({ title, runs }) =>
        h('p', '', h('b', '', title), ' ', ...words(this.app, runs))))
    fill(this.buttons, ...this.buttonsOf(lesson))
    if (isNewStep) this.element.scrollTo(0, 0)
    // On a phone, the keyboard would cover the picture that the question is about.
    if (matchMedia('(pointer: fine)').matches) this.number.focus({ preventScroll: true })
  }

  private showBar({ title, step, steps, phase, student }: Lesson): void {
    document.title = `${title} · Brokerscope`
    fill(this.heading,
      h('h1', '', title),
      h('span', 'quiet', student !== undefined
        ? student || say('No student ID')
        : phase === 'finished'
        ? say('Finished')
        : say('Step {} of {}', step + 1, steps)),
      h('span', 'dots',
        ...Array.from({ length: steps }, (_, i) => h('i', i <= step ? 'done' : ''))),
      student === undefined && editButton(this.app))
  }

  private showText(lesson: Lesson): void {
    const paragraph = (className: string, runs: Lesson['caption']) =>
      runs.length > 0 && h('p', className, ...words(this.app, runs))
    fill(this.text,
      paragraph('caption', lesson.caption),
      paragraph('question', lesson.question),
      ...lines(this.app, lesson.outcome),
      ...lesson.phase === 'told' ? [] : lesson.hints.map(hint => paragraph('hint', hint)),
      lesson.phase === 'going' && h('p', 'quiet', say('Watch what happens.')),
      lesson.isStopMissing && h('p', 'mistake',
        say('After your change, the event this step waits for no longer happens.')))
  }

  private answering({ phase, kind, answers, question }: Lesson): (HTMLElement | false)[] {
    const isAsking = phase === 'asking'
    if (kind === 'point' && question.length > 0) {
      return [isAsking && h('p', 'quiet', say('Select it in the picture.'))]
    }
    if (kind === 'number' && question.length > 0) {
      const onsubmit = (event: Event) => {
        event.preventDefault()
        this.send('number', { value: this.number.valueAsNumber })()
      }
      return [isAsking && h('form', { className: 'row', onsubmit }, this.number)]
    }
    return answers.map(({ text, isChosen, isCorrect }, place) => {
      const sign = isCorrect ? '✓' : isChosen && phase === 'told' ? '✗' : String(place + 1)
      const one = h('button', {
        className: `answer ${isCorrect ? 'correct' : ''}`,
        disabled: !isAsking,
        ariaPressed: String(isChosen || (isAsking && this.ticked.has(place))),
      }, h('kbd', '', sign), text)
      one.onclick = kind === 'choice' ? this.send('answer', { chosen: [place] }) : () => {
        if (!this.ticked.delete(place)) this.ticked.add(place)
        one.ariaPressed = String(this.ticked.has(place))
      }
      return one
    })
  }

  private submit(): void {
    if (this.number.form) this.number.form.requestSubmit()
    else if (this.ticked.size > 0) this.send('answer', { chosen: [...this.ticked] })()
    else notify(say('Select every answer that applies.'))
  }

  private buttonsOf(lesson: Lesson): (HTMLElement | false)[] {
    const { phase, kind, hintsLeft, next } = lesson
    const primary = (text: string, onclick: () => void) => button(text, onclick, 'primary')
    const back = lesson.canGoBack && button(say('Back'), this.send('back'))
    const hint = hintsLeft > 0 &&
      button(say('Hint ({})', hintsLeft), this.send('hint'))
    if (lesson.isOnOwnRun) return [primary(say('Back to lesson'), this.send('next'))]
    if (lesson.isBeingJudged) return [primary(say('Show result'), this.send('next'))]
    switch (phase) {
      case 'going': return [back, primary(say('Jump ahead'), this.send('next'))]
      case 'told': return [back, primary(say('Next'), this.send('next'))]
      case 'asking': return [back, hint, (kind === 'number' || kind === 'several') &&
        primary(say('Submit'), () => this.submit())]
      case 'trying': return [
        back, hint,
        lesson.attempts > 0 && button(say('Start over'), this.send('restart')),
        button(say('Skip'), this.send('skip')),
        !lesson.isLab && button(say('It cannot be done'), this.send('impossible'))]
      case 'finished': return [
        back, !lesson.isLab && button(say('Practice with new numbers'), this.send('practice')),
        next ? primary(say('Next lesson'), () => void this.app.go({ lesson: next.id }))
          : primary(say('Course'), () => { location.hash = 'course' })]
    }
  }
}
