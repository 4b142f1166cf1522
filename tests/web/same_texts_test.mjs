// same_texts_test.mjs GUI
//
// A page is described once, so the same steps give the same texts in the GUI and in a browser.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import zlib from 'node:zlib'
import { button, desktop, entity, runTests, scratch, shoot, startSite } from './site.mjs'

const gui = process.argv[2]
if (!fs.existsSync(gui)) {
  console.log('Skipped: the GUI is not built. Run ./dev test to build it.')
  process.exit(77)
}
const site = await startSite()

const shop = `scenario: shop
title: Shop
cluster: {topics: {orders: {replicas: [[1, 2, 3]]}}}
clients: {shop: {producer: {acks: 1}, send: {topic: orders, count: 2, every: 100ms}}}
fault.models: [one-broker]
expect: {}
`
fs.writeFileSync(path.join(scratch, 'shop.yaml'), shop)

const tidy = texts => texts.map(text => text.replace(/^› |\u200B/g, '').trim()).filter(Boolean)

const entities = { lt: '<', gt: '>', amp: '&', quot: '"' }
const withoutMarkup = text => !/<[ab] /.test(text) ? text
  : text.replaceAll('<br>', '\n').replace(/<[^>]*>/g, '').replace(/&(\w+);/g, (_, name) => entities[name])

/** A dump lists widgets depth first. A page ends at the bar of its tab widget, or at a picture. */
function textsOfPanel(file, first) {
  const { widgets } = JSON.parse(fs.readFileSync(path.join(scratch, file), 'utf8')).windows[0]
  const after = widgets.slice(widgets.findLastIndex(({ name }) => name === first))
  const end = after.findIndex(widget => widget.class === 'QTabBar' || widget.name === 'sandbox')
  const isRepeated = ({ name = '', class: type }) =>
    name.startsWith('failure-') || type === 'QHeaderView' || (type === 'QLineEdit' && !name)
  return tidy(after.slice(0, end < 0 ? undefined : end).filter(widget => !isRepeated(widget))
    .flatMap(widget => widget.rows ?? [withoutMarkup(widget.text ?? '')]))
}

/** In the page. */
function textsOfBlocks(root) {
  const leaves = '.is-text, .is-button, .is-fold, :is(.is-entry, .is-answer) > *, label span, input:not(label *), textarea, select, tbody tr'
  return [...root.querySelectorAll(leaves)].map(one =>
    one.cells ? [...one.cells].map(cell => cell.textContent).join(' | ') : one.tagName === 'BUTTON' ? one.textContent : one.value ?? one.textContent)
}

/** Each step has its script for the GUI, its clicks for the browser, and the page to compare. */
function compare(opened, address, language, steps) {
  const script = steps.flatMap(({ lines }, index) => [...lines, `dump ${index}.json`])
  // The window is so tall that a dump has every row.
  fs.writeFileSync(path.join(scratch, 'steps.txt'), ['resize 1400x2400', `language ${language}`, ...script].join('\n'))
  const env = { ...process.env, QT_QPA_PLATFORM: 'offscreen', BROKERSCOPE_SETTINGS_DIR: fs.mkdtempSync(path.join(scratch, 'gui-')) }
  execFileSync(gui, [...opened, '--script', 'steps.txt', '--shot', 'end.png'], { cwd: scratch, env })
  return site.visit(`?lang=${language}${address}`, desktop, async page => {
    for (const [index, { clicks, first = 'sidePanel', blocks = '.problems', lines }] of steps.entries()) {
      const expected = textsOfPanel(`${index}.json`, first)
      assert.ok(expected.length > 3, `the GUI shows no page after: ${lines}`)
      await clicks(page)
      let found = []
      // The engine replies later, and a search takes many seconds.
      for (const deadline = Date.now() + Number(process.env.TIMEOUT_MS ?? 150_000); Date.now() < deadline; await page.waitForTimeout(100)) {
        found = tidy(await page.locator(blocks).evaluate(textsOfBlocks))
        if (String(found) === String(expected)) break
      }
      assert.deepEqual(found, expected, `after: ${lines}`)
      await shoot(page, `same-${blocks.slice(1, 5)}-${language}-${index}`)
    }
  })
}

const click = (...ids) => ({
  lines: ids.map(id => `click button:${id}`),
  clicks: async page => { for (const id of ids) await page.locator(`[data-id="${id}"]`).click() },
})
const tab = (page, place) => page.locator('aside .tabs button').nth(place).click()
const enter = async (page, id, text) => {
  await page.locator(`[data-id=${id}]`).fill(text)
  await page.keyboard.press('Enter')
}

const throughARun = [
  click(),
  click('step-2', 'summary'),
  click('problem-1'),
  {
    lines: ['click tab:sidePanel:1', 'click node:broker-2'],
    blocks: '.inspection',
    clicks: async page => {
      await tab(page, 1)
      await page.locator('[data-id=inspected]').waitFor()
      await entity(page, 'node:broker-2').press('Enter')
    },
  },
  {
    lines: ['click widget:followed', 'type shop/3', 'key Return'],
    blocks: '.inspection',
    clicks: page => enter(page, 'followed', 'shop/3'),
  },
  {
    lines: ['click tab:sidePanel:0', 'click button:applyFix'],
    clicks: page => tab(page, 0).then(() => click('applyFix').clicks(page)),
  },
]

const on = (first, blocks) => step => ({ first, blocks, ...step })
const follow = (id, name) => ({
  lines: [`click button:${id}`, 'wait idle'],
  clicks: page => page.locator('header').getByRole('link', { name }).click(),
})
const type = (id, text) => ({
  lines: [`click widget:${id}`, `type ${text}`],
  clicks: page => page.locator(`[data-id=${id}]`).fill(text),
})

await runTests(site, {
  'the course, the library, the audit and the settings': () => compare([], '', 'en', [
    ...[{ lines: ['click button:edit'], clicks: page => button(page, 'Edit').click() }, type('settingFilter', 'retr')]
      .map(on('sandboxSettings', '.settings')),
    ...[click('acks:0')].map(on('blocks', '.controls')),
    ...[follow('door-course', 'Course'), type('lesson-search', 'duplicate')].map(on('doors', '.course')),
    ...[follow('door-library', 'Library'), type('library-search', 'zombie')].map(on('doors', '.library')),
    ...[follow('door-audit', 'Audit'), type('auditText', 'acks=1')].map(on('audit', '.audit')),
  ]),

  'a lesson': () => compare(['--lesson', 'when-is-it-safe'], '#lesson=when-is-it-safe', 'en',
    [click(), ...['goOn', 'goOn', 'answer1'].map(id => ({ ...click(id), lines: [`click button:${id}`, 'wait paused'] }))]
      .map(on('lessonView', '.panel'))),

  ...Object.fromEntries(['en', 'zh'].map(language => [
    `the problems, the inspector and a record's history (${language})`,
    () => compare(['loss-acks1-crash'], '#scenario=loss-acks1-crash', language, throughARun),
  ])),

  'the search': () => compare(['shop.yaml'], `#text=${zlib.deflateRawSync(shop).toString('base64url')}`, 'en', [{
    lines: ['click button:searchOthers'],
    first: 'bottomPanel',
    blocks: '.search .blocks',
    clicks: page => button(page, 'Search for other failures').click(),
  }]),
})
