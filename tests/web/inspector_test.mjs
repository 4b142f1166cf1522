// The inspector, a record's history and the event list in a browser.

import assert from 'node:assert/strict'
import zlib from 'node:zlib'
import { assertFits, button, desktop, entity, phone, press, runTests, shoot, startSite } from './site.mjs'

const site = await startSite('once-or-twice')
const link = '#scenario=dup-lost-response&at=600000000'
const block = (page, id) => page.locator(`[data-id="${id}"]`)
const rows = (page, id) => block(page, id).locator('tbody tr')
const tab = (page, name) => page.locator('aside .tabs').getByRole('button', { name }).click()
const inspected = (page, title) => block(page, 'inspected').getByText(title, { exact: true }).waitFor()

const words = {
  en: { inspector: 'Inspector', events: 'Events', id: 'Broker ID', back: 'Previous selection', effect: 'side effect' },
  zh: { inspector: '检查', events: '事件', id: 'broker 编号', back: '上一个选中项', effect: 'charge 发生' },
}

async function inspects(page, language) {
  const said = words[language]
  await tab(page, said.inspector)
  await block(page, 'inspected').waitFor()
  await press(page, 'node:broker-1')
  assert.equal(await rows(page, 'inspector').filter({ hasText: said.id }).locator('td').last().textContent(), '1')
  assert.equal(await page.locator('dialog[open]').count(), 0)
  await shoot(page, `inspector-${language}`)
  await rows(page, 'inspector').filter({ hasText: 'orders/0' }).getByRole('button').click()
  await inspected(page, 'orders/0 @ broker-1')
  await button(page, said.back).click()
  await inspected(page, 'broker-1')
}

async function listsEvents(page, language) {
  await tab(page, words[language].events)
  await rows(page, 'events').first().waitFor()
  const all = parseInt(/\d+(?= events| 个事件)/.exec(await block(page, 'eventCount').textContent())[0])
  assert.equal(await rows(page, 'events').count(), Math.min(all, 100))
  await shoot(page, `events-${language}`)
  await block(page, 'filter').pressSequentially('shop/1 kind:effect')
  await page.waitForFunction(() => document.querySelectorAll('[data-id=events] tbody tr').length === 1)
  await rows(page, 'events').filter({ hasText: words[language].effect }).waitFor()
  assert.equal(await block(page, 'filter').inputValue(), 'shop/1 kind:effect')
  const time = await rows(page, 'events').locator('td').first().textContent()
  await rows(page, 'events').click()
  await page.locator('.event b', { hasText: time }).waitFor()
}

await runTests(site, {
  ...Object.fromEntries(Object.keys(words).map(language => [
    `a click inspects, and a filtered event goes to its moment (${language})`,
    () => site.visit(`?lang=${language}${link}`, desktop, async page => {
      await inspects(page, language)
      await listsEvents(page, language)
    }),
  ])),

  'a record is followed by its name, on a phone too': () => site.visit(link, phone, async page => {
    await tab(page, 'Inspector')
    await block(page, 'followed').fill('shop/3')
    await page.keyboard.press('Enter')
    await rows(page, 'life').filter({ hasText: 'at offset 3' }).first().waitFor()
    await assertFits(page)
    await shoot(page, 'follow-phone')
    await button(page, 'Stop following').click()
    await block(page, 'life').waitFor({ state: 'detached' })
  }),

  'markup in a name stays text': () => site.visit('#text=' + zlib.deflateRawSync(`scenario: odd
title: Odd
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 1}}
  billing: {consumer: {group.id: "<b>team</b>"}, subscribe: orders}
expect: {}`).toString('base64url'), desktop, async page => {
    await tab(page, 'Inspector')
    await block(page, 'inspected').waitFor()
    await entity(page, 'node:billing').press('Enter')
    await rows(page, 'inspector').filter({ hasText: '<b>team</b>' }).first().waitFor()
    assert.equal(await block(page, 'inspector').locator('b').count(), 0)
  }),
})
