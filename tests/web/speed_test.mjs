// The web app's budgets (docs/benchmarks.md). They are real time, so run this on an idle machine.

import assert from 'node:assert/strict'
import { brokerscope, desktop, entity, runTests, startSite } from './site.mjs'

const scenarios = ['group-rebalance-storm', 'perf-batching', 'why-it-is-fast', 'flow-backlog-drain']
const site = await startSite()

/** In the page: how often the stage is painted in five seconds. */
async function framesPerSecond() {
  const context = document.querySelector('.stage canvas').getContext('2d')
  let frames = 0
  const setTransform = context.setTransform.bind(context)
  context.setTransform = (...matrix) => {
    frames += 1
    setTransform(...matrix)
  }
  await new Promise(resolve => setTimeout(resolve, 5000))
  return frames / 5
}

/** In the page. This also indexes the trace for the pictures, which `brokerscope run` does not. */
async function millisecondsFor(place) {
  window.remote ??= await (await import('./remote.js')).Remote.start()
  const start = performance.now()
  await window.remote.call({ do: 'open', place })
  return performance.now() - start
}

await runTests(site, {
  'the sandbox moves within 2 s, at 60 frames/s': () => site.visit('', desktop, async page => {
    await entity(page, 'button:play').waitFor()
    const started = await page.evaluate(() => performance.now())
    const rate = await page.evaluate(framesPerSecond)
    console.log(`        first frame after ${started.toFixed(0)} ms, ${rate} frames a second`)
    assert.ok(started <= 2000 && rate >= 58)
  }),

  'every lesson opens within 5 s': () => site.visit('#audit', desktop, async page => {
    const times = []
    for (const { id } of JSON.parse(brokerscope('--json', 'lesson', 'list'))) {
      times.push([await page.evaluate(millisecondsFor, { lesson: id }), id])
    }
    const [longest, id] = times.sort((a, b) => b[0] - a[0])[0]
    console.log(`        the slowest of ${times.length} is ${id}: ${longest.toFixed(0)} ms`)
    assert.ok(longest <= 5000)
  }),

  'a simulation takes at most three times as long as natively': () =>
    site.visit('#audit', desktop, async page => {
      for (const scenario of scenarios) {
        let [native, browser] = [Infinity, Infinity]
        for (let round = 0; round < 3; ++round) {
          const start = performance.now()
          brokerscope('run', scenario, '--quiet', '--trace', 'speed.trace')
          native = Math.min(native, performance.now() - start)
          browser = Math.min(browser, await page.evaluate(millisecondsFor, { scenario }))
        }
        console.log(`        ${scenario}: ${browser.toFixed(0)} ms, native ${native.toFixed(0)} ms`)
        assert.ok(browser <= 3 * native)
      }
    }),
})
