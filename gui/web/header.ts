// The bar at the top of every page.

import { button, fill, h, iconButton } from './dom.js'
import { changeLook, look, say } from './preferences.js'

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
    ['sandbox', say('Sandbox', '沙盒')], ['course', say('Course', '课程')],
    ['library', say('Library', '场景库')], ['audit', say('Audit', '审计')]]
  const switchTo = (key: 'language' | 'theme', value: string) => () => {
    changeLook(key, value)
    commands.lookChanged()
  }
  const isDark = look.theme === 'dark'
  const tools = h('div', 'tools',
    button(say('Open…', '打开…'), commands.open, 'flat'),
    ...commands.ofPage,
    commands.savePicture && button(say('Save picture', '保存图片'), commands.savePicture, 'flat'),
    commands.forSlides && button(say('For slides…', '用于幻灯片…'), commands.forSlides, 'flat'),
    button(isDark ? say('Light', '浅色') : say('Dark', '深色'),
      switchTo('theme', isDark ? 'light' : 'dark'), 'flat'),
    button(say('中文', 'English'), switchTo('language', say('zh', 'en')), 'flat'),
    commands.share && button(say('Share link', '分享链接'), commands.share))
  const setOpen = (isOpen: boolean) => {
    tools.classList.toggle('open', isOpen)
    more.ariaExpanded = String(isOpen)
  }
  const more = iconButton('more', say('Menu', '菜单'),
    () => setOpen(!tools.classList.contains('open')), 'flat narrow-only')
  tools.onclick = () => setOpen(false)
  fill(header,
    h('span', 'brand', h('img', { src: 'icon.svg', alt: '' }), h('b', 'wide-only', 'Brokerscope')),
    h('nav', '', ...tabs.map(([tab, name]) =>
      h('a', { href: `#${tab}`, ariaCurrent: tab === current ? 'page' : null }, name))),
    bar, more, tools)
}
