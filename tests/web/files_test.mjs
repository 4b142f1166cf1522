// Links and files in a browser: what is shared and saved opens again, and bad input gets a message.

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { connect } from 'node:net'
import path from 'node:path'
import zlib from 'node:zlib'
import {
  assertFits, brokerscope, button, described, desktop, download, entity, phone, press, runTests, scratch,
  program, root, sharedLink, shoot, startSite, tap,
} from './site.mjs'

const markup = '<img src=x onerror=alert(1)>'
brokerscope('lesson', 'new', 'mine.yaml')
const lesson = fs.readFileSync(path.join(scratch, 'mine.yaml'), 'utf8')
const site = await startSite('mine.yaml', 'once-or-twice')

const packed = text => zlib.deflateRawSync(text).toString('base64url')
const hashOf = text => text.match(/trace ([0-9a-f]{16})/)[1]
const shownHash = async page => hashOf(await page.locator('aside pre').first().textContent())

async function drop(page, name, content) {
  await page.locator('header nav').waitFor()
  await page.evaluate(([name, base64]) => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), c => c.charCodeAt(0))], name))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
  }, [name, Buffer.from(content).toString('base64')])
}

async function assertRefused(page, pattern) {
  assert.match(await page.locator('dialog .error').textContent(), pattern)
  await page.keyboard.press('Escape')
  await entity(page, 'node:broker-1').waitFor()
}

await runTests(site, {
  'a run with an action is the same in a link, a scenario and a trace': () =>
    site.visit('#scenario=dup-lost-response&at=15000000', desktop, async page => {
      const untouched = await shownHash(page)
      await press(page, 'button:crash')
      await described(page, 'button:crash', /selected/)
      await press(page, 'node:broker-2')
      await button(page, 'Undo').waitFor()
      await press(page, 'button:play')
      await button(page, 'Play').waitFor()
      const hash = await shownHash(page)
      const clock = await page.locator('.event b').textContent()
      assert.notEqual(hash, untouched)
      const save = kind => download(page, async () => {
        await button(page, 'Save…').click()
        await page.locator('.entry', { hasText: kind }).click()
      })
      const [scenario, trace] = [await save(/^Scenario/), await save(/^Trace/)]
      assert.equal(hashOf(brokerscope('replay', trace)), hash)
      await page.goto(await sharedLink(page))
      await button(page, 'Undo').waitFor({ state: 'hidden' })
      assert.equal(await shownHash(page), hash)
      assert.equal(await page.locator('.event b').textContent(), clock)
      await page.getByRole('link', { name: 'Sandbox' }).click()
      await entity(page, 'button:break').waitFor()
      await drop(page, 'saved.trace', fs.readFileSync(trace))
      assert.equal(await shownHash(page), hash)
      assert.match(fs.readFileSync(scenario, 'utf8'), /crash: broker-2/)
    }),

  'the keyboard lists the targets and their actions, and a button the views': () =>
    site.visit('#scenario=dup-lost-response&at=15000000', desktop, async page => {
      await entity(page, 'node:broker-2').waitFor()
      await page.keyboard.press('a')
      for (const hasText of [/^broker-2up/, /^Pause/, /60 s/]) await page.locator('.entry', { hasText }).click()
      await described(page, 'node:broker-2', /paused/)
      await press(page, 'button:views')
      await page.locator('.entry', { hasText: 'Disk' }).click()
      await entity(page, 'button:disk-find').waitFor()
    }),

  'a run opens on its problem, whose fix can be compared and applied': () =>
    site.visit('#scenario=loss-acks1-crash', desktop, async page => {
      await page.locator('[data-id=cause]', { hasText: 'acks=1' }).waitFor()
      await shoot(page, 'problem')
      await page.locator('.is-entry').first().click()
      await page.locator('.is-entry[aria-current]:first-of-type').waitFor()
      await button(page, 'Side by side').click()
      await button(page, 'End the comparison').click()
      await button(page, 'Apply and replay').click()
      await page.locator('[data-id=applied]', { hasText: /Same faults: / }).waitFor()
      assert.equal(await page.getByText(/acknowledged records? lost/).count(), 0)
    }),

  'a sentence of an explanation goes to its event': () =>
    site.visit('#scenario=dup-lost-response', desktop, async page => {
      await page.locator('[data-id=cause]').waitFor()
      await button(page, 'All reruns and Kafka\'s logs').click()
      await page.locator('.explanation tr', { hasText: 'to orders/0 at offset 3' }).click()
      await page.locator('.event b', { hasText: '0.136 s' }).waitFor()
      await shoot(page, 'explain')
    }),

  'a teacher\'s lesson is published, and opens when dropped': () =>
    site.visit('#course', desktop, async page => {
      await page.locator('a[data-id^=lesson-]').first().waitFor()
      assert.equal(await page.locator('a[data-id^=lesson-]').count(), 2)
      await page.locator('a[data-id^=lesson-]').first().click()
      await page.getByText('Step 1 of').waitFor()
      assert.match(page.url(), /#lesson=mine$/)
      await drop(page, 'other.yaml', lesson.replaceAll(/^( *title:).*$/gm, `$1 "${markup}"`))
      await page.getByRole('heading', { name: markup }).waitFor()
      assert.equal(await page.locator('main img').count(), 0)
    }),

  'bad links and files are refused, and the sandbox continues': () =>
    site.visit('#text=not-base64!', desktop, async page => {
      await assertRefused(page, /link is damaged/)
      for (const [fragment, pattern] of [
        [`text=${packed('#'.repeat(2 << 20))}`, /too large/],
        [`text=${packed('scenario: x\nclutser: {}')}`, /link.yaml:2:1: .*"cluster"/],
        [`sandbox=${packed('{"brokers":1000}')}`, /sandbox link is damaged/],
        [`lesson=${encodeURIComponent(markup)}`, /no lesson "<img/],
        ['scenario=group-basics&at=soon', /link is damaged/],
      ]) {
        await page.evaluate(hash => { location.hash = hash }, fragment)
        await assertRefused(page, pattern)
      }
      await drop(page, 'big.yaml', '#'.repeat(2 << 20))
      await assertRefused(page, /big.yaml is too large. The limit is 1 MiB/)
      await drop(page, 'cut.trace', 'brktrace and nothing else')
      await assertRefused(page, /^cut.trace/)
    }),

  'the recording of a failed crash test does not look like a pass': () =>
    site.visit('', desktop, async page => {
      await drop(page, 'pool.trace', fs.readFileSync(path.join(root, 'tests/inputs/files/screen/worker-pool.trace')))
      await page.locator('aside').getByText('order-7 was never stored').first().waitFor()
      await page.getByText('Verdict: failed').waitFor()
    }),

  'without the Qt program, `gui` opens a trace in the browser': async () => {
    const hash = hashOf(brokerscope('run', '-v', 'dup-lost-response', '--trace', '我的 run.trace'))
    fs.copyFileSync(program, path.join(scratch, 'alone'))
    const env = { ...process.env, BROWSER: 'true', BROKERSCOPE_WEB: path.join(root, 'build/web/app') }
    const server = spawn('./alone', ['gui', '我的 run.trace'], { cwd: scratch, env })
    try {
      const [address] = String(await once(server.stdout, 'data')).split('\n')
      assert.equal((await fetch(new URL('/alone', address))).status, 404)
      assert.equal((await fetch(address, { headers: { cookie: 'a='.padEnd(20_000, 'b') } })).status, 200)
      const head = connect(new URL(address).port, '127.0.0.1')
      head.write('HEAD / HTTP/1.1\r\n\r\n')
      assert.match((await head.toArray()).join(''), /^HTTP\/1.1 200 [^]*Content-Length: [1-9]\d*\r\n\r\n$/)
      await site.visit(address, desktop, async page => {
        assert.equal(await shownHash(page), hash)
        await shoot(page, 'gui-command')
      })
    } finally {
      server.kill('SIGINT')
    }
    assert.deepEqual(await once(server, 'exit'), [0, null])
  },

  'an audit finds the loss in a dropped file, and shows it': () =>
    site.visit('', phone, async page => {
      await drop(page, 'producer.properties', 'acks=1\n')
      await page.getByLabel('File content').waitFor()
      await shoot(page, 'audit-phone')
      await tap(button(page, 'Run the audit'))
      await page.getByText(/Auditing: \d+ runs/).waitFor()
      await page.frameLocator('iframe').getByText('acks=all').first().waitFor({ timeout: 900_000 })
      await assertFits(page)
      await shoot(page, 'audit-report-phone')
      await tap(button(page, 'Watch loss-one-broker'))
      await page.locator('[data-id=cause]').waitFor()
      assert.match(await page.locator('.problems').textContent(), /acknowledged records? lost/)
      await page.goBack()
      await page.getByLabel('File content').fill('acks=0')
      await page.locator('iframe').waitFor({ state: 'detached' })
      await page.reload()
      assert.equal(await page.getByLabel('File content').inputValue(), 'acks=0')
    }),
})
