// A document in a browser: its settings, its text, its search, and finding a record.

import assert from 'node:assert/strict'
import fs from 'node:fs'
import zlib from 'node:zlib'
import {
  assertFits, button, described, download, entity, phone, press, root, runTests, shoot, startSite,
} from './site.mjs'

const site = await startSite('once-or-twice')
const laptop = { viewport: { width: 1366, height: 768 } }
const shop = '# As in production.\n' + fs.readFileSync(`${root}/tests/inputs/files/screen/marketplace.yaml`, 'utf8')
const link = `#text=${zlib.deflateRawSync(shop).toString('base64url')}`
const lost = (page, count) => described(page, 'button:score:lost', new RegExp(`\\b${count}$`))

await runTests(site, {
  'a setting fixes the loss, and survives a reload with the comments': () =>
    site.visit(link, laptop, async page => {
      await page.locator('[data-id=fix]').waitFor()
      await shoot(page, 'document')
      await button(page, 'Edit').click()
      await page.getByRole('searchbox').fill('cashier acks')
      const acks = page.getByLabel('Producer cashier: acks')
      await acks.fill('some')
      await acks.press('Enter')
      await page.locator('[data-id=refusal]', { hasText: 'acks' }).waitFor()
      await acks.fill('all')
      await acks.press('Enter')
      await lost(page, 0)
      await page.waitForFunction(before => !location.hash.includes(before), link.slice(1))
      await shoot(page, 'settings')
      await page.reload()
      await lost(page, 0)
      const saved = await download(page, async () => {
        await button(page, 'Save…').click()
        await page.locator('.entry', { hasText: /^Scenario/ }).click()
      })
      assert.equal(fs.readFileSync(saved, 'utf8'), shop.replace('acks: 1', 'acks: all'))
      await page.getByRole('link', { name: 'Library' }).click()
      await button(page, 'Continue: Three topics').click()
      await lost(page, 0)
    }),

  'a setting that is typed without Enter survives a reload, another page and Back': () =>
    site.visit(link, laptop, async page => {
      const acks = page.getByLabel('Producer cashier: acks')
      await lost(page, 3)
      await button(page, 'Edit').click()
      await acks.fill('all')
      await page.reload()
      await button(page, 'Edit').click()
      await acks.waitFor()
      assert.equal(await acks.inputValue(), 'all')
      await page.getByRole('link', { name: 'Library' }).click()
      await button(page, 'Continue: Three topics').waitFor()
      await page.goBack()
      await entity(page, 'node:cashier').waitFor()
      await button(page, 'Edit').click()
      assert.equal(await acks.inputValue(), 'all')
    }),

  'the sandbox that an action after a rewind has replaced is in the library': () =>
    site.visit('', laptop, async page => {
      await press(page, 'button:consumers:+')
      await entity(page, 'node:consumer-2').waitFor()
      await page.keyboard.press('Home')
      await entity(page, 'node:consumer-2').waitFor({ state: 'detached' })
      await press(page, 'button:brokers:+')
      await entity(page, 'node:broker-3').waitFor()
      await page.reload()
      await page.getByRole('link', { name: 'Library' }).click()
      await button(page, 'Continue: An earlier sandbox').click()
      await entity(page, 'node:consumer-2').waitFor()
    }),

  'the end of a fault can be dragged': () =>
    site.visit(link, laptop, async page => {
      await lost(page, 3)
      const bar = await page.locator('.timeline canvas').boundingBox()
      const y = bar.y + 31
      let x = bar.x + bar.width
      const holdsEnd = () => page.locator('.timeline canvas').evaluate(one => one.style.cursor === 'ew-resize')
      while (x > bar.x && !await holdsEnd()) await page.mouse.move(x -= 6, y)
      await page.mouse.down()
      await page.mouse.move(x - 150, y, { steps: 4 })
      await page.mouse.up()
      await entity(page, 'button:undo').waitFor()
      await page.waitForFunction(() => localStorage.getItem('brokerscope.continued')?.includes('# As in production.'))
    }),

  'the choices of an audit survive a reload': () =>
    site.visit('#audit', laptop, async page => {
      await page.getByLabel('Faults').selectOption({ index: 1 })
      await page.reload()
      await page.getByLabel('Faults').waitFor()
      assert.equal(await page.getByLabel('Faults').inputValue(), 'All faults (slower)')
    }),

  'the text editor is loaded on demand, completes keys and marks errors': () =>
    site.visit(link, laptop, async page => {
      await lost(page, 3)
      assert.ok(!site.sent.has('/course/text_editor.js'))
      await button(page, 'Edit').click()
      await button(page, 'Text').click()
      await page.locator('.cm-line', { hasText: 'acks: 1' }).click()
      await page.keyboard.press('End')
      await page.keyboard.press('ArrowLeft')
      await page.keyboard.type(', retr', { delay: 30 })
      await page.locator('.cm-completionInfo', { hasText: 'How often a batch' }).waitFor()
      await button(page, /^Line 17.*"retr"/).waitFor()
      await shoot(page, 'text')
      // CodeMirror ignores Enter for 75 ms after its list has changed.
      await page.waitForTimeout(300)
      await page.keyboard.press('Enter')
      await page.keyboard.type('3')
      await button(page, /^Line 17/).waitFor({ state: 'detached' })
      await press(page, 'button:undo')
      await page.locator('.cm-line', { hasText: 'retries' }).waitFor({ state: 'detached' })
    }),

  'typing stays when an earlier text is run late': () => site.visit(link, laptop, async page => {
    await page.locator('[data-id=fix]').waitFor()
    await button(page, 'Edit').click()
    await button(page, 'Text').click()
    await page.locator('.cm-line').first().click()
    await page.keyboard.press('Control+End')
    // A busy engine: it gets nothing until both texts have been sent.
    await page.evaluate(() => {
      const { prototype } = window.Worker
      const { postMessage } = prototype
      const held = []
      prototype.postMessage = function (...message) { held.push(() => postMessage.apply(this, message)) }
      window.release = () => {
        prototype.postMessage = postMessage
        for (const send of held) send()
      }
    })
    for (const line of ['\n# mine', '\nunfinished: [']) {
      await page.keyboard.type(line)
      await page.waitForTimeout(900)
    }
    await page.evaluate(() => window.release())
    await page.waitForFunction(() => localStorage.getItem('brokerscope.continued')?.includes('# mine'))
    await button(page, /^Line \d+/).waitFor()
    await page.locator('.cm-line', { hasText: 'unfinished: [' }).waitFor()
  }),

  'a file with a mistake opens at it, and typing survives a reload and another page': () =>
    site.visit('', laptop, async page => {
      await entity(page, 'node:broker-1').waitFor()
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open…').click()])
      await chooser.setFiles(`${root}/tests/inputs/files/edited/bad.yaml`)
      await button(page, /^Line 16/).waitFor()
      await shoot(page, 'mistake')
      await page.keyboard.type('very ')
      const typed = page.locator('.cm-line', { hasText: 'linger.ms: very fast' })
      await page.reload()
      await typed.waitFor()
      await page.getByRole('link', { name: 'Library' }).click()
      await page.getByRole('heading', { name: 'Library' }).waitFor()
      await button(page, /^Continue: .*bad.yaml/).click()
      await typed.waitFor()
      const [again] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open…').click()])
      await again.setFiles(`${root}/tests/inputs/files/edited/bad.yaml`)
      await page.waitForTimeout(1000)
      await typed.waitFor()
      await button(page, /^Line 16/).click()
      await page.keyboard.press('Shift+End')
      await page.keyboard.type('0')
      await entity(page, 'node:billing').waitFor()
    }),

  'a cluster that keeps running keeps its comments': () =>
    site.visit('#text=' + zlib.deflateRawSync(`# Mine.
scenario: calm
title: Calm
cluster: {topics: {orders: {}}}
clients: {shop: {producer: {}, send: {topic: orders, count: 4}}}
expect: {}`).toString('base64url'), laptop, async page => {
      await entity(page, 'node:shop').waitFor()
      const before = page.url()
      await button(page, 'Keep the cluster running').click()
      await page.waitForURL(url => url.href !== before)
      await button(page, 'Edit').click()
      await button(page, 'Text').click()
      await page.locator('.cm-line', { hasText: '# Mine.' }).waitFor()
    }),

  'a record is found by its value, on a phone too': () => site.visit(link, phone, async page => {
    await page.locator('[data-id=fix]').waitFor()
    await assertFits(page)
    await shoot(page, 'document-phone')
    await press(page, 'button:find')
    await page.getByRole('textbox').fill('order 17')
    await page.keyboard.press('Enter')
    await page.locator('.entry', { hasText: 'processed once (ledger)' }).click()
    await entity(page, 'node:checkout').waitFor()
  }),

  'a failing cell of the search opens its minimized run': () =>
    site.visit('#text=' + zlib.deflateRawSync(`scenario: shop
title: Shop
cluster: {topics: {orders: {replicas: [[1, 2, 3]]}}}
clients: {shop: {producer: {acks: 1}, send: {topic: orders, count: 4, every: 100ms}}}
expect: {}`).toString('base64url'), laptop, async page => {
      await button(page, 'Search for other failures').click()
      await page.getByText(/at-least-once fails in/).waitFor()
      await button(page, 'Stop').click()
      await button(page, 'Edit').click()
      await button(page, 'Text').click()
      await page.locator('.cm-line').last().click()
      await page.keyboard.type('\nseed: [')
      await page.locator('.search td button').first().click()
      await page.getByRole('heading', { name: /^Minimal/ }).waitFor()
      assert.equal(await page.locator('.cm-line', { hasText: 'seed: [' }).count(), 0)
      await button(page, 'Back to your scenario').click()
      await button(page, 'Discard my typing').click()
      await button(page, 'Settings').click()
      await button(page, 'Edit').click()
      await page.locator('.search td button').first().click()
      await page.locator('[data-id=cause]').waitFor()
      await shoot(page, 'search')
      await button(page, 'Apply and replay').click()
      await page.getByText('Before the last change').waitFor()
      await page.waitForFunction(() => localStorage.getItem('brokerscope.continued')?.includes('acks: all'))
      await button(page, 'Back to your scenario').click()
      await button(page, 'Back to your scenario').waitFor({ state: 'detached' })
      await button(page, 'Edit').click()
      assert.equal(await page.getByLabel('Producer shop: acks').inputValue(), 'all')
      assert.equal(await page.getByLabel('Producer shop: count').inputValue(), '4')
      await page.goBack()
      await page.locator('[data-id=problem-1], [data-id=playRun]').first().waitFor({ state: 'attached' })
      assert.match(page.url(), /[#&]text=/)
      assert.doesNotMatch(page.url(), /subject=/)
    }),
})
