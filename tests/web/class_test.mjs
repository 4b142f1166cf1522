// A class from start to end: publish a track, solve labs, hand in, grade, and put the stage on slides.

import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import {
  brokerscope, button, desktop, download, entity, phone, press, root, runTests, scratch, shoot, startSite,
} from './site.mjs'

const site = await startSite('--track', 'class')

async function openLab(page, name, id) {
  await page.getByRole('link', { name: 'Course' }).click()
  await page.getByRole('link', { name }).click()
  if (id) {
    await page.getByRole('textbox', { name: /student ID/ }).fill(id.replace('s1', 'ｓ１'))
    await page.keyboard.press('Enter')
  }
  await page.locator('header').getByText('s1234').waitFor()
  await button(page, /^Next/).click()
  await page.locator('[data-step="1"]').waitFor()
}

async function showResult(page) {
  await button(page, 'Show result').waitFor()
  await page.getByText(/Goal reached|Not yet/).waitFor()
}

async function slideOptions(page, revealsAnswer = false) {
  await page.locator('[data-entity]').first().waitFor()
  if (await button(page, 'Menu').isVisible()) await button(page, 'Menu').click()
  await button(page, 'For slides').click()
  if (revealsAnswer) await page.locator('.entry', { hasText: 'Continue anyway' }).click()
  return page.getByLabel('Embed code').inputValue()
}

await runTests(site, {
  'the plan fits on one page, and the track leads from lesson to lesson': () =>
    site.visit('#course', desktop, async page => {
      await page.getByText(/–90 min/).waitFor()
      await shoot(page, 'class')
      assert.equal((await page.pdf()).toString('latin1').match(/\/Type \/Page\b/g).length, 1)
      await page.getByRole('link', { name: /^Start: 1. Why a queue/ }).click()
      await page.getByText('A shop takes five orders').waitFor()
    }),

  'a student swaps two lines of code on a phone': () =>
    site.visit('#lesson=commit-and-crash&step=5', phone, async page => {
      await press(page, 'button:swap:billing')
      await page.getByText('Goal reached').waitFor()
      await shoot(page, 'lines-swapped')
    }),

  'a lab of each kind is solved, handed in and graded': () => site.visit('#course', desktop, async page => {
    await openLab(page, /charge customers twice/, ' S1234')
    const task = await page.getByText(/charge exactly \w+ customers/).textContent()
    const wanted = 2 + ['two', 'three', 'four'].indexOf(task.match(/exactly (\w+)/)[1])
    const event = page.locator('.event')
    for (let charges = 0; charges < wanted;) {
      const before = await event.textContent()
      await page.keyboard.press('ArrowRight')
      while (await event.textContent() === before) await page.waitForTimeout(10)
      if (/charge/.test(await event.textContent())) ++charges
    }
    await press(page, 'button:crash')
    await press(page, 'node:billing')
    await page.getByText('Goal reached').waitFor()
    await shoot(page, 'lab-break')

    await openLab(page, /keep every order/)
    const linger = await page.getByText(/Produce requests/).count() > 0 ? '100' : '5'
    for (const [name, value] of [['linger.ms', linger], ['retries', '2147483647'], ['acks', 'all']]) {
      const setting = page.getByRole('combobox', { name })
      if (await setting.inputValue() === value) continue
      await setting.selectOption(value)
      await showResult(page)
      await shoot(page, `lab-fix-${name}`)
    }
    await page.getByText('found nothing').waitFor()

    await openLab(page, /totals do not match/)
    await shoot(page, 'lab-diagnose')
    const { steps } = JSON.parse(brokerscope('--json', 'lesson', 'show', 'lab-wrong-totals', '--student', 's1234'))
    await button(page, steps[1].answers.find(one => one.right).text).click()
    await page.getByText('Correct').waitFor()

    await page.getByRole('link', { name: 'Course' }).click()
    await page.reload()
    await page.getByLabel('Your name').fill('Ada')
    const file = await download(page, () => button(page, 'Save my answers').click())
    const grade = (...more) => {
      brokerscope('lesson', 'marks', '--track', 'class', '--gradescope', 'results.json', file, ...more)
      const { score, tests } = JSON.parse(fs.readFileSync(path.join(scratch, 'results.json')))
      return [score, tests.length]
    }
    assert.deepEqual(grade(), [3, 5])
    assert.deepEqual(grade('--student', 's99'), [0, 5])

    // As on another device
    await page.evaluate(() => localStorage.clear())
    await page.reload()
    const chooser = page.waitForEvent('filechooser')
    await button(page, 'Open…').click()
    await (await chooser).setFiles(file)
    await page.getByText('The saved answers were added').waitFor()
    await shoot(page, 'answers-opened')
    const { lessons } = JSON.parse(fs.readFileSync(file))
    const again = await download(page, () => button(page, 'Save my answers').click())
    assert.deepEqual(JSON.parse(fs.readFileSync(again)).lessons, lessons)
  }),

  'a step and a sandbox play in a reveal.js deck, and export': () => site.visit('#course', desktop, async page => {
    const snippets = []
    for (const fragment of ['#lesson=once-or-twice&step=4', '#sandbox']) {
      await page.goto(site.url + fragment)
      await page.locator(fragment === '#sandbox' ? 'main.sandbox' : 'main.lesson').waitFor()
      snippets.push(await slideOptions(page, fragment !== '#sandbox'))
      await shoot(page, 'slide-options')
      const svg = fs.readFileSync(await download(page, () => button(page, /^Picture/).click()), 'utf8')
      assert.ok(svg.includes('node:broker-1') && !svg.includes('button:crash'))
      await slideOptions(page)
      const gif = await download(page, () => button(page, /^Animation/).click())
      if (process.env.SCREENSHOTS) fs.copyFileSync(gif, `${process.env.SCREENSHOTS}/${snippets.length}.gif`)
      const frames = await page.evaluate(async text => {
        const data = Uint8Array.from(text, sign => sign.charCodeAt(0))
        const { tracks } = new globalThis.ImageDecoder({ type: 'image/gif', data })
        await tracks.ready
        return tracks.selectedTrack.frameCount
      }, fs.readFileSync(gif, 'latin1'))
      assert.ok(frames > 5, `${frames} frames`)
    }
    const folder = path.join(scratch, 'course/deck')
    fs.cpSync(path.join(root, 'build/tools/web-node/node_modules/reveal.js/dist'), folder, { recursive: true })
    fs.writeFileSync(`${folder}/index.html`, `<!doctype html><link rel="stylesheet" href="reveal.css">
      <div class="reveal"><div class="slides">${snippets.map(one => `<section>${one}</section>`).join('')}</div></div>
      <script src="reveal.js"></script><script>Reveal.initialize({ transition: 'none' })</script>`)
    await page.goto(`${site.url}deck/`)
    const stored = await page.evaluate(() => JSON.stringify(localStorage))
    assert.match(stored, /revealed/, 'the slide of a question shows its answer')
    for (const number of [0, 1]) {
      await page.locator(`section.present:nth-child(${number + 1})`).waitFor()
      const slide = page.locator('iframe').nth(number).contentFrame()
      await entity(slide, 'node:broker-1').waitFor()
      assert.equal(await slide.locator('header:visible, .panel, [data-entity="button:crash"]').count(), 0)
      const picture = () => slide.locator('canvas').first().evaluate(canvas => canvas.toDataURL())
      const before = await picture()
      await entity(slide, 'button:play').click({ force: true })
      for (let i = 0; i < 300 && await picture() === before; ++i) await page.waitForTimeout(100)
      assert.ok(await picture() !== before, 'the slide does not move')
      await shoot(page, `deck-${number}`)
      await page.keyboard.press('PageDown')
    }
    assert.equal(await page.evaluate(() => JSON.stringify(localStorage)), stored)
  }),
})
