// The app around the pages: it follows the address, opens places and files, and recovers after the
// engine was canceled or has crashed.

import { showActions, showChoices, showTargets } from './actions.js'
import type { App } from './app.js'
import type { Page } from './page.js'
import { askForText, closeDialog, notify, ProgressBox, showDialog, showError } from './dialogs.js'
import { h } from './dom.js'
import { acceptDrops, checkSize, chooseFiles, saveFile } from './files.js'
import { showHeader, type Tab } from './header.js'
import { ignoreKept, keepSandbox, keptSandbox, lacksComments, storeDocument } from './kept_work.js'
import { LessonPage } from './lesson.js'
import { fragmentOf, placeOf } from './links.js'
import { auditPage, coursePage, glossaryPage, libraryPage } from './lists.js'
import { answersKey, look, say, store, stored } from './preferences.js'
import type { DroppedFile, Place, Reply, Request } from './protocol.js'
import { Interrupted, type Remote } from './remote.js'
import { RunPage } from './run.js'
import { sandboxPage } from './sandbox.js'
import { showSlideOptions, slidePage } from './slides.js'
import { addSavedAnswers } from './student.js'

const listPages = new Map<string, [Tab, (app: App) => Page | Promise<Page>]>([
  ['#course', ['course', coursePage]], ['#glossary', ['course', glossaryPage]],
  ['#library', ['library', libraryPage]], ['#audit', ['audit', auditPage]],
])
/** Commands that take no time. Before any other, the place is noted, in case it is canceled. */
const quickCommands = new Set(['time', 'button:back', 'button:forward', 'next', 'answer', 'enter-number'])
/** A closing page cannot wait for the engine, so the sandbox's clock is noted this often. */
const keepingMilliseconds = 2000

export class Shell implements App {
  private readonly header = h('header', { hidden: look.isSlide })
  private readonly progress = new ProgressBox(() => this.remote.restart())
  private page?: Page
  private fragment = '#sandbox'
  /** Where the engine's page was last seen; undefined on a list page. */
  private place?: Place
  /** The open document as it was opened or last stored. */
  private kept?: Place
  private isRecovering = false
  private firstClicked?: string

  constructor(readonly remote: Remote) {
    remote.onProgress = progress => this.progress.show(progress)
    remote.onRestart = crash => void this.recover(crash)
    document.body.prepend(this.header)
    addEventListener('hashchange', () => void this.follow(location.hash))
    addEventListener('storage', ({ key, newValue }) => {
      this.loadAnswers()
      // Another student has taken over in another tab, and must not inherit this lesson.
      const isFresh = key === answersKey && /"lessons": *\{\}/.test(newValue ?? '')
      if (isFresh && this.page instanceof LessonPage) location.hash = '#course'
    })
    addEventListener('keydown', event => { if (this.takeKey(event)) event.preventDefault() })
    addEventListener('click', event => this.leaveEditor(event))
    addEventListener('click', event => this.returnKeys(event))
    addEventListener('click', event => this.ignoreStrayClick(event), { capture: true })
    acceptDrops(files => void this.openFiles(files).catch(this.report))
  }

  async start(): Promise<void> {
    this.prepareEngine()
    await this.follow(location.hash)
    setInterval(() => { if (this.place?.sandbox) void this.notePlace() }, keepingMilliseconds)
  }

  readonly report = (error: unknown): void => {
    if (error instanceof Interrupted) return
    showError(error instanceof Error ? error.message : String(error))
  }

  async command(request: Request): Promise<void> {
    try {
      if (!quickCommands.has(String(request.entity ?? request.do))) void this.notePlace()
      const reply = await this.remote.call(request)
      if (this.place?.sandbox) void this.notePlace()
      this.page?.stage?.refresh()
      this.page?.onCommand?.()
      await this.serve(reply)
    } catch (error) {
      this.report(error)
    }
  }

  async go(place: Place, file?: DroppedFile) {
    await this.open(place, file, true).catch(this.report)
  }

  async keepDocument(title: string): Promise<void> {
    const page = this.page
    const place = await this.remote.call<Place>({ do: 'place' })
    const fragment = await fragmentOf(place)
    const keepsEarlier = lacksComments(place, this.kept)
    // Back leads from a minimized run to the user's document.
    const isStep = keepsEarlier || (place.subject && !this.fragment.includes('subject='))
    if (place.isChanged || place.subject) {
      storeDocument(place, title, keepsEarlier ? undefined : this.kept)
      this.kept = place
    }
    if (page !== this.page || this.fragment !== location.hash) return
    this.place = place
    history[isStep ? 'pushState' : 'replaceState'](null, '', this.fragment = fragment)
  }

  /** Shows the link to a place, and copies it. */
  private async share(place: Place): Promise<void> {
    if (place.file) {
      throw new Error(say('A run with real clients does not fit in a link. Share its trace file.'))
    }
    const link = new URL(await fragmentOf({ ...place, subject: undefined, subjectVariant: undefined }), location.href).href
    const input = h('input', { value: link, readOnly: true, ariaLabel: say('Link') })
    const status = h('p', 'quiet', say('Copy this link.'))
    showDialog(say('Link to this moment'), h('div', 'row', input), status,
      this.page instanceof RunPage && this.page.hasDraft &&
        h('p', 'error', say('The link has the last text that was valid, without your latest typing.')))
    input.select()
    await navigator.clipboard?.writeText(link).then(
      () => { status.textContent = say('Copied to the clipboard.') }, () => {})
  }

  private prepareEngine(): void {
    document.documentElement.lang = look.language
    document.documentElement.dataset.theme = look.theme
    this.remote.call({ do: 'look', ...look }).catch(this.report)
    this.loadAnswers()
  }

  /** Answers that cannot be read must not keep a student from the course. */
  private loadAnswers(): void {
    const text = stored(answersKey)
    if (text) this.remote.call({ do: 'answers', text }).catch(() => {})
  }

  private async notePlace(): Promise<void> {
    if (!this.page?.stage || look.isSlide) return // a slide never becomes the user's own sandbox
    const place = await this.remote.call<Place>({ do: 'place' }).catch(() => undefined)
    if (!place || !this.page.stage) return
    const before = this.place
    const isChange = Boolean(before?.sandbox) && (['sandbox', 'key', 'value'] as const).some(name => place[name] !== before?.[name])
    this.place = place
    if (!place.sandbox) return
    // A reload must keep a change to a link's sandbox. That becomes the user's own only if they
    // have none. Otherwise the address and the library hold it.
    if (isChange && this.fragment !== '#sandbox' && this.fragment === location.hash) {
      const own = keptSandbox()
      const fragment = own && !own.isUntouched ? await fragmentOf(place) : '#sandbox'
      if (fragment !== '#sandbox') storeDocument(place, say('A sandbox from a link'), before)
      if (this.fragment !== location.hash) return
      history.replaceState(null, '', this.fragment = fragment)
    }
    if (this.fragment !== '#sandbox') return
    keepSandbox(place, isChange)
  }

  private async follow(fragment: string): Promise<void> {
    closeDialog()
    try {
      await this.notePlace()
      const list = listPages.get(fragment)
      if (list) {
        this.show(await list[1](this), list[0])
        this.place = undefined
      } else if (/^#open=[0-9a-f]{32}\/[\w.-]+$/.test(fragment)) {
        return await this.openServedFile(fragment.slice('#open='.length))
      } else {
        const place = await placeOf(fragment)
        const resumes = place.sandbox === '' && keptSandbox()
        // After a reload, the clock waits, so that the moment is still there to be seen.
        const isReturn = this.page !== undefined
        await this.open(resumes || place)
        this.fragment = fragment || '#sandbox'
        if (resumes && resumes.sandbox && isReturn) {
          await this.command({ do: 'press', entity: 'button:play' })
        }
      }
      this.fragment = fragment || '#sandbox'
    } catch (error) {
      if (error instanceof Interrupted) return
      history.replaceState(null, '', this.fragment)
      if (!this.page) await this.open({ sandbox: '' })
      this.report(error)
    }
  }

  /** If it fails, the page that was open continues. */
  private async open(wanted: Place, file?: DroppedFile, needsAddress = false) {
    void this.notePlace()
    const before = this.page?.stage
    before?.stop()
    try {
      const place = await this.remote.call<Place>({ do: 'open', place: wanted }, file)
      if (needsAddress) {
        // Until its link is packed, it must not be kept as the user's own sandbox.
        this.fragment = '#opening'
        history.pushState(null, '', this.fragment = await fragmentOf(place))
      }
      this.kept = place
      this.showPlace(place)
    } catch (error) {
      if (!(error instanceof Interrupted)) before?.start()
      throw error
    }
  }

  private showPlace(place: Place): void {
    this.place = place
    document.title = 'Brokerscope'
    if (look.isSlide) this.show(slidePage(this), 'course')
    else if (place.sandbox) this.show(sandboxPage(this), 'sandbox')
    else if (place.lesson) this.show(new LessonPage(this), 'course')
    else this.show(new RunPage(this), place.text?.startsWith('scenario: sandbox\n') ? 'sandbox' : 'library')
  }

  private show(page: Page, tab: Tab): void {
    this.page?.stage?.stop()
    document.querySelector('main')?.remove()
    this.page = page
    showHeader(this.header, tab, {
      open: () => chooseFiles(false, files => void this.openFiles(files).catch(this.report)),
      share: page.stage && (() => void this.remote.call<Place>({ do: 'place' })
        .then(place => this.share(place)).catch(this.report)),
      savePicture: page.stage && (() => page.stage?.picture.canvas.toBlob(
        blob => blob && saveFile('brokerscope.png', blob))),
      forSlides: page.stage && (() => void showSlideOptions(this)
        .then(() => page.stage?.refresh()).catch(this.report)),
      ofPage: page.commands ?? [],
      lookChanged: () => {
        this.page?.stage?.stop()
        this.prepareEngine()
        if (this.place) this.showPlace(this.place)
        else void this.follow(this.fragment)
      },
    }, page.heading)
    this.header.after(page.element)
    page.element.tabIndex = -1
    if (!look.isSlide) page.element.focus() // the deck keeps its keys
    page.stage?.start()
  }

  async serve(reply: Reply): Promise<void> {
    const { download, ask, menu, targets, choose, go, opens, tell, share, answers } = reply
    if (answers) store(answersKey, answers)
    if (reply.replaced) storeDocument(reply.replaced, say('An earlier sandbox'))
    if (share) await this.share(share)
    if (download) saveFile(download.name, download.bytes ?? download.text ?? '')
    if (ask) askForText(ask.label, ask.text, text => void this.command({ do: 'enter', text }))
    if (menu) showActions(this, menu)
    if (targets) showTargets(this, targets)
    if (choose) showChoices(this, choose)
    if (go) await this.go(go)
    if (go?.check && this.page instanceof RunPage) this.page.revealsCause = true
    if (opens && this.page instanceof RunPage) this.page.toggleEditor()
    if (reply.refusal && this.page && this.page.element.scrollTop > 0) notify(reply.refusal)
    if (tell) showDialog(tell.title, h('p', '', tell.text))
  }

  /** The file of `brokerscope gui FILE`. With POST, the service worker keeps no copy of it. */
  private async openServedFile(address: string): Promise<void> {
    const response = await fetch(address, { method: 'POST' })
    if (!response.ok) throw new Error(say('This file is no longer served.'))
    await this.openFiles([new File([await response.blob()], address.split('/')[1])])
    if (!this.page) await this.open({ sandbox: '' })
  }

  private async openFiles(files: File[]): Promise<void> {
    if (files.length === 0) return
    if (!this.page?.onFiles && files.some(({ name }) => name.endsWith('.properties'))) {
      history.pushState(null, '', '#audit')
      await this.follow('#audit')
    }
    if (this.page?.onFiles) return this.page.onFiles(files)
    const [file] = files
    await checkSize(file, true)
    const isJson = /^\s*\{/.test(await file.slice(0, 100).text())
    if (isJson && await addSavedAnswers(this, await file.text())) {
      if (this.fragment !== '#course') history.pushState(null, '', '#course')
      await this.follow('#course')
      return notify(say('The saved answers were added to yours.'))
    }
    const path = `/files/${file.name.slice(-80)}`
    const bytes = new Uint8Array(await file.arrayBuffer())
    await this.go({ file: path }, { path, bytes })
  }

  /** If the place itself is what fails or takes too long, the second attempt is the sandbox. */
  private async recover(crash?: string): Promise<void> {
    const isLost = this.isRecovering || !this.page || this.place?.file
    const place = isLost ? { sandbox: '' } : this.place
    if (isLost) {
      this.fragment = '#sandbox'
      ignoreKept()
    }
    this.page?.stage?.stop()
    this.prepareEngine()
    history.replaceState(null, '', this.fragment)
    if (crash !== undefined) {
      showError(say('The simulation stopped: it ran out of memory, or hit a bug in Brokerscope.') + `\n${crash}`)
    }
    if (!place) return
    this.isRecovering = true
    try {
      this.showPlace(await this.remote.call<Place>({ do: 'open', place }))
      this.isRecovering = false
    } catch (error) {
      this.report(error)
    }
  }

  /** A click on a link also applies a typed setting. Back must return to the document that has it. */
  private leaveEditor(event: MouseEvent): void {
    const link = event.target instanceof Element && event.target.closest<HTMLAnchorElement>('a[href^="#"]')
    if (!link || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return
    if (!(this.page instanceof RunPage) || !this.page.isEditing) return
    event.preventDefault()
    void this.page.keep().then(() => { location.hash = link.hash })
  }

  /** After a click on a button next to the stage, Space must play or stop, and not press it again. */
  private returnKeys({ detail }: MouseEvent): void {
    const isOnButton = document.activeElement?.matches('main button')
    if (detail > 0 && isOnButton && this.page?.stage) this.page.element.focus({ preventScroll: true })
  }

  /** The second click of a pair must not press a button that has taken the place of the first. */
  private ignoreStrayClick(event: MouseEvent): void {
    const pressed = event.target instanceof Element && event.target.closest<HTMLElement>('.blocks button')
    const name = pressed ? pressed.dataset.id : undefined
    if (event.detail < 2) this.firstClicked = name
    else if (pressed && name !== this.firstClicked) event.stopPropagation()
  }

  private takeKey(event: KeyboardEvent): boolean {
    const { key, target, altKey } = event
    if (key === 'Escape' && this.progress.isShown) {
      this.remote.restart()
      return true
    }
    const isIn = (selector: string) => target instanceof Element && target.closest(selector)
    if (altKey || isIn('dialog, input, textarea, select, .cm-editor')) return false
    // On the stage, Space always plays or stops, and Enter presses.
    const presses = key === 'Enter' || (key === ' ' && !isIn('.targets'))
    if (presses && isIn('button:enabled, a, summary')) return false
    return this.page?.onKey?.(event) ?? false
  }
}
