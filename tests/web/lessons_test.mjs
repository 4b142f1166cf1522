// Plays lessons to their end as a student does: three of them, those named, or `all`.

import assert from 'node:assert/strict'
import fs from 'node:fs'
import {
  assertFits, brokerscope, button, desktop, described, download, entity, laptop, phone, press,
  runTests, shoot, startSite, tap,
} from './site.mjs'

const site = await startSite()
const state = page => page.locator('main.lesson[data-phase]').evaluate(main =>
  ({ ...main.dataset, text: main.querySelector('.panel').textContent }))
const click = (page, name) => page.locator('.panel').getByRole('button', { name }).click()

const hasFullStage = (page, least) => page.evaluate(async height => {
  for (let frame = 0; frame < 10; ++frame) {
    await new Promise(resolve => window.requestAnimationFrame(resolve))
    if (!(document.querySelector('.stage canvas')?.clientHeight >= height)) return false
  }
  return true
}, least)

/** Any answer will do: a lesson continues after a wrong one. */
async function answer(page) {
  if (await page.locator('.is-answer').count() > 0) {
    await page.locator('.is-answer').first().click()
    if (await page.locator('.panel .primary', { hasText: 'Submit' }).count() === 0) return
    await page.keyboard.press('PageDown')
  } else if (await page.locator('input[type=number]').count() > 0) {
    await page.locator('input[type=number]').fill('3')
    await page.keyboard.press('Enter')
  } else {
    await page.locator('[data-entity^="node:"], [data-entity^="record:"]').first().press('Enter')
  }
}

/** This plays the lesson's solution, or proves that there is none. */
const claimImpossible = page => click(page, 'It cannot be done')

async function play(page, name, solve = claimImpossible) {
  let told = 0
  for (let now = await state(page); now.phase !== 'finished'; now = await state(page)) {
    if (now.phase === 'told') {
      assert.ok(now.text.length > 20, `step ${now.step} says nothing`)
      told += 1
    }
    const isPlaying = now.phase === 'going' || now.text.includes('Show result')
    if (!isPlaying) {
      await assertFits(page)
      await shoot(page, `${name}-${now.step}-${now.phase}`)
    }
    if (now.phase === 'asking') await answer(page)
    else if (now.phase === 'trying' && !isPlaying) await solve(page)
    // A step that is still playing may reach its stop first, and Next must not be pressed then.
    else await page.evaluate(text => {
      const panel = document.querySelector('.panel')
      if (panel.textContent === text) panel.querySelector('.primary').click()
    }, now.text)
    await page.waitForFunction(text => document.querySelector('dialog .error') ||
      document.querySelector('.panel').textContent !== text, now.text, { timeout: 900_000 })
    assert.deepEqual(await page.locator('dialog .error').allTextContents(), [])
  }
  assert.ok(told > 0)
  assert.notEqual(await page.locator('.caption').first().textContent(), '', 'there is no takeaway')
  await shoot(page, `${name}-finished`)
}

/** Steps to the first Produce response, and drops it. */
async function dropResponse(page) {
  const event = page.locator('.event span')
  for (let steps = 0; !/Produce response/.test(await event.textContent()); ++steps) {
    assert.ok(steps < 40, 'no response came')
    const before = await page.locator('.event').textContent()
    await press(page, 'button:forward')
    await page.locator('.event').filter({ hasNotText: before }).waitFor()
  }
  await press(page, 'button:drop-response')
  await described(page, 'button:drop-response', /selected/)
  await shoot(page, 'aiming')
  await press(page, 'node:shop')
}

const named = process.argv[2] !== 'all' ? process.argv.slice(2)
  : [...brokerscope('lesson', 'list').matchAll(/^ {2}([a-z][\w-]*) /gm)].map(([, id]) => id)

/** In one page, so that the course is loaded once. */
const playNamed = () => site.visit('#course', desktop, async page => {
  const failed = []
  for (const id of named) {
    await page.evaluate(() => { location.hash = 'glossary' })
    await page.locator('.glossary').waitFor()
    await page.evaluate(lesson => { location.hash = `lesson=${lesson}` }, id)
    const error = await play(page, id).catch(String)
    console.log(`        ${id}: ${error ?? 'finished'}`)
    if (error) failed.push(id)
  }
  assert.deepEqual(failed, [])
})

await runTests(site, named.length > 0 ? { [`${named.length} lessons`]: playNamed } : {
  'the first chapter, on a phone, from the course page': () =>
    site.visit('#course', phone, async page => {
      await page.getByRole('searchbox').waitFor()
      await shoot(page, 'course-phone')
      await tap(page.getByRole('link', { name: /^Start/ }))
      await play(page, 'phone')
    }),

  'once-or-twice, with answers that a teacher can grade': () =>
    site.visit('once-or-twice.html', desktop, async page => {
      let challenges = 0
      await play(page, 'once', () => (challenges++ === 0 ? dropResponse : claimImpossible)(page))
      await page.locator('[data-id=toCourse]').click()
      await page.getByRole('searchbox').fill('duplicate after a retry')
      await page.locator('[data-id=found]').getByText('finished').waitFor()
      await shoot(page, 'course-search')
      await page.getByLabel('Your name').fill('Ada')
      const file = await download(page, () => button(page, 'Save my answers').click())
      const [mark] = JSON.parse(brokerscope('--json', 'lesson', 'marks', file))
      const { steps } = JSON.parse(fs.readFileSync(file)).lessons['once-or-twice']
      assert.deepEqual([mark.name, mark.finished], ['Ada', 1])
      assert.ok(mark.answered > 0)
      assert.ok(steps.some(step => step.attempts === 1 && step.reached), 'the action did not count')
    }),

  // The heights are those at which `lesson test` looks for each step's records.
  'the stage, the question and Play need no scrolling': async () => {
    const slide = { viewport: { width: 960, height: 540 } }
    for (const [device, least] of [[laptop, 390], [slide, 290], [phone, 420]]) {
      await site.visit('#lesson=when-is-it-safe', device, async page => {
        for (const step of [6, 9]) {
          await page.goto(`${site.url}#lesson=when-is-it-safe&step=${step}`)
          await page.locator(`[data-step="${step - 1}"] [data-entity="node:shop"]`).first().waitFor()
          // The canvas takes its size some frames after the panel below it has changed.
          for (let i = 0; i < 100 && !await hasFullStage(page, least); ++i) await page.waitForTimeout(50)
          await shoot(page, `size-${device.viewport.width}-${step}`)
          const stage = page.locator('.stage canvas')
          assert.ok((await stage.boundingBox()).height >= least, `the stage at ${least}`)
          for (const part of [stage, page.locator('.question'), button(page, /^Play/)]) {
            const { y, height } = await part.boundingBox()
            assert.ok(y >= 0 && y + height <= device.viewport.height, `${part} at ${least}`)
          }
        }
      })
    }
  },

  'each answer of the story is in view on a small phone, in both languages and on its side': async () => {
    const chapters = ['why-a-queue', 'the-log', 'commit-and-crash', 'send-and-retry', 'share-the-work',
      'a-broker-fails', 'why-so-fast']
    const questions = chapters.flatMap(id => JSON.parse(brokerscope('--json', 'lesson', 'show', id)).steps
      .flatMap((step, index) => step.answers?.length ? [[id, index]] : []))
    const hidden = []
    for (const [language, width, height] of [['en', 375, 553], ['zh', 375, 553], ['en', 667, 375]]) {
      await site.visit(`?lang=${language}#course`, { ...phone, viewport: { width, height } }, async page => {
        for (const [id, index] of questions) {
          await page.evaluate(() => { location.hash = 'glossary' })
          await page.locator('.glossary').waitFor()
          await page.evaluate(hash => { location.hash = hash }, `lesson=${id}&step=${index + 1}`)
          await page.locator(`[data-step="${index}"][data-phase=asking] .is-answer`).first().waitFor()
          await shoot(page, `small-${language}-${width}-${id}-${index + 1}`)
          const isInView = await page.locator('.is-answer').evaluateAll(all => all.every(one => {
            const { x, bottom } = one.getBoundingClientRect()
            return one.contains(document.elementFromPoint(x + 40, bottom - 6))
          }))
          if (!isInView) hidden.push(`${language} ${width} ${id} ${index + 1}`)
        }
      })
    }
    assert.ok(questions.length > 15)
    assert.deepEqual(hidden, [])
  },

  'on a small phone, the picture of a question can be enlarged until the next step': () =>
    site.visit('#lesson=a-broker-fails&step=4', { ...phone, viewport: { width: 375, height: 553 } }, async page => {
      await page.locator('[data-phase=asking] .is-answer').first().waitFor()
      await tap(button(page, 'Larger'))
      await page.waitForFunction(() => document.querySelector('.stage canvas').clientHeight >= 450)
      await shoot(page, 'enlarged')
      await tap(page.locator('[data-id=back]'))
      await button(page, 'Larger').waitFor()
    }),

  'on a small phone, a challenge has tools for a finger, and its verdict is in view': () =>
    site.visit('#lesson=send-and-retry&step=4', { ...phone, viewport: { width: 375, height: 553 } }, async page => {
      assert.ok((await entity(page, 'button:drop-response').boundingBox()).height >= 30)
      await shoot(page, 'small-challenge')
      await press(page, 'button:drop-request')
      await press(page, 'node:shop')
      await page.getByText('Not yet').waitFor()
      await shoot(page, 'small-verdict')
      const [verdict, footer] = await Promise.all(['lessonChallenge', 'lessonButtons']
        .map(id => page.locator(`[data-id=${id}]`).boundingBox()))
      assert.ok(verdict.y + verdict.height <= footer.y + 1)
    }),

  'Continue leads to the chapter that was left in the middle': () =>
    site.visit('#lesson=send-and-retry', desktop, async page => {
      await page.locator('[data-step="0"][data-phase=told]').waitFor()
      await page.locator('[data-id=goOn]').click()
      await page.locator('[data-step="1"]').waitFor()
      await page.getByRole('link', { name: 'Course' }).first().click()
      await page.getByRole('link', { name: /^Continue: 4/ }).waitFor()
    }),

  'a chapter is opened from the strip, and has a timeline only in its challenge': () =>
    site.visit('#lesson=why-a-queue', desktop, async page => {
      await press(page, 'button:chapter:the-log')
      await page.locator('header').getByText('2. The log').waitFor()
      assert.ok(!await page.locator('.timeline').isVisible())
      await page.goto(`${site.url}#lesson=the-log&step=6`)
      await entity(page, 'button:play').waitFor()
      await press(page, 'button:crash')
      await press(page, 'node:billing')
      await page.getByText('Goal reached').waitFor()
    }),

  'a phone shows one of two compared runs at a time': () =>
    site.visit('#lesson=a-broker-fails&step=5', phone, async page => {
      await described(page, 'button:right-run', /selected/)
      assert.equal(await page.locator('[data-entity="node:shop"]').count(), 1)
      await shoot(page, 'phone-right-run')
      await press(page, 'button:left-run')
      await described(page, 'button:left-run', /selected/)
    }),

  'a layer is switched on the stage': () =>
    site.visit('#lesson=once-or-twice', laptop, async page => {
      await press(page, 'button:layers')
      await press(page, 'button:show:epochs')
      await described(page, 'button:hide:epochs', /selected/)
      await shoot(page, 'layers')
      await press(page, 'button:layers')
      await entity(page, 'button:hide:epochs').waitFor({ state: 'detached' })
    }),

  'pull-the-plug, in the dark theme': () =>
    site.visit('#lesson=pull-the-plug', { ...desktop, colorScheme: 'dark' },
      page => play(page, 'plug')),
})
