// What a returning student gets when the course has changed, or the server fails.

import fs from 'node:fs'
import path from 'node:path'
import { brokerscope, desktop, runTests, scratch, startSite } from './site.mjs'

brokerscope('lesson', 'new', 'mine.yaml')
const file = path.join(scratch, 'mine.yaml')
const lesson = fs.readFileSync(file, 'utf8')
const site = await startSite('mine.yaml')

function publish(title) {
  fs.writeFileSync(file, lesson.replace(/^ {2}title: .*/m, `  title: ${title}`))
  brokerscope('lesson', 'site', 'course', 'mine.yaml')
}

/** Visits the course, leaves, calls `between`, and expects `title` at `address`. */
async function returnTo(address, serviceWorkers, between, title) {
  site.host.failure = undefined
  publish('First edition')
  await site.visit('#course', { ...desktop, serviceWorkers }, async page => {
    await page.getByText('First edition').first().waitFor()
    if (serviceWorkers === 'allow') await page.evaluate(() => navigator.serviceWorker.ready)
    await page.goto('about:blank')
    between()
    await page.goto(site.url + address)
    await page.getByText(title).first().waitFor()
  })
}

const republished = serviceWorkers => () =>
  returnTo('#course', serviceWorkers, () => publish('Second edition'), 'Second edition')
const unvisitedLesson = failure => () =>
  returnTo('mine.html', 'allow', () => { site.host.failure = failure }, 'First edition')

await runTests(site, {
  'a republished course shows at the next visit': republished('allow'),
  'it does so without a service worker, as over plain HTTP': republished('block'),
  'a lesson opens without a network': unvisitedLesson(response => response.destroy()),
  'a lesson opens during HTTP 503': unvisitedLesson(response => response.writeHead(503).end()),
  'a lesson opens while the server hangs': unvisitedLesson(() => {}),
})
