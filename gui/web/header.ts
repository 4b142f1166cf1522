// The bar at the top of every page.

import { button, fill, h, iconButton } from './dom.js'
import { changeLook, look, nameOfLanguage, nextLanguage, say } from './preferences.js'

export type Tab = 'sandbox' | 'course' | 'library' | 'audit'

export interface HeaderCommands {
  open(): void
  /** Undefined: this page has nothing to share but its address. */
  share?: () => void
  savePicture?: () => void
  forSlides?: () => void
  ofPage: HTMLElement[]
  lookChanged(): void
}

export function showHeader(
  header: HTMLElement, current: Tab, commands: HeaderCommands, bar?: HTMLElement,
): void {
  const tabs: [Tab, string][] = [
    ['sandbox', say('Sandbox')], ['course', say('Course')],
    ['library', say('Library')], ['audit', say('Audit')]]
  const switchTo = (key: 'language' | 'theme', value: string) => () => {
    changeLook(key, value)
    commands.lookChanged()
  }
  const isDark = look.theme === 'dark'
  const tools = h('div', 'tools',
    button(say('Open…'), commands.open, 'flat'),
    ...commands.ofPage,
    commands.savePicture && button(say('Save picture'), commands.savePicture, 'flat'),
    commands.forSlides && button(say('For slides…'), commands.forSlides, 'flat'),
    button(isDark ? say('Light') : say('Dark'),
      switchTo('theme', isDark ? 'light' : 'dark'), 'flat'),
    button(nameOfLanguage(nextLanguage()), switchTo('language', nextLanguage()), 'flat'),
    commands.share && button(say('Share link'), commands.share))
  const setOpen = (isOpen: boolean) => {
    tools.classList.toggle('open', isOpen)
    more.ariaExpanded = String(isOpen)
  }
  const more = iconButton('more', say('Menu'),
    () => setOpen(!tools.classList.contains('open')), 'flat narrow-only')
  tools.onclick = () => setOpen(false)
  fill(header,
    h('span', 'brand', h('img', { src: 'icon.svg', alt: '' }), h('b', 'wide-only', 'Brokerscope')),
    h('nav', '', ...tabs.map(([tab, name]) =>
      h('a', { href: `#${tab}`, ariaCurrent: tab === current ? 'page' : null }, name))),
    bar, more, tools)
}
