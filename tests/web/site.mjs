// Publishes the course with `lesson site`, serves it like the plainest web server, and opens it in
// Chromium, or with TEST_BROWSER=firefox in Firefox ESR.
// With SCREENSHOTS=FOLDER in the environment, `shoot` saves pictures there.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import http from 'node:http'
import { createRequire } from 'node:module'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('../..', import.meta.url))
const app = path.join(root, 'build/web/app')
if (!fs.existsSync(app)) {
  console.log('Skipped: there is no web build. Run ./dev web to make it.')
  process.exit(77)
}
const { chromium, firefox } = createRequire(path.join(root, 'build/tools/web-node/'))('playwright-core')

export const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'brokerscope-web-'))
process.on('exit', () => fs.rmSync(scratch, { recursive: true, force: true }))
const downloadsPath = fs.mkdtempSync(path.join(scratch, 'downloads-'))

export const program = process.env.BROKERSCOPE ?? path.join(root, 'build/release/bin/brokerscope')

export function brokerscope(...args) {
  const env = { ...process.env, BROKERSCOPE_WEB: app, BROKERSCOPE_SETTINGS_DIR: scratch }
  return execFileSync(program, args, { cwd: scratch, env, encoding: 'utf8' })
}

const isFirefox = process.env.TEST_BROWSER === 'firefox'
export const desktop = { viewport: { width: 1366, height: 768 } }
/** What the browser leaves of a 1366x768 screen. */
export const laptop = { viewport: { width: 1366, height: 650 } }
export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
const types = {
  '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml',
}

const onPath = name => process.env.PATH.split(':').map(folder => path.join(folder, name)).find(fs.existsSync)

function launch() {
  // This channel drives an unmodified Firefox, over WebDriver BiDi.
  if (isFirefox) {
    return firefox.launch({ channel: 'moz-firefox', executablePath: onPath('firefox-esr'), downloadsPath })
  }
  const executablePath = process.env.CHROMIUM ?? onPath('chromium')
  return chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] })
}

/** The site is in a subfolder, as on most hosts. `args` go to `lesson site`. */
export async function startSite(...args) {
  brokerscope('lesson', 'site', 'course', ...args)
  const sent = new Map()
  /** With `failure` set, that handles every request. */
  const host = { failure: undefined }
  const server = http.createServer((request, response) => {
    if (host.failure) return host.failure(response)
    const name = new URL(request.url, 'http://localhost').pathname.replace(/\/$/, '/index.html')
    fs.readFile(path.join(scratch, name), (error, bytes) => {
      const type = types[path.extname(name)] ?? 'application/octet-stream'
      sent.set(name, bytes?.length ?? 0)
      // An old file without Cache-Control is one that a browser keeps for days.
      const headers = { 'Content-Type': type, 'Last-Modified': new Date(1e12).toUTCString() }
      response.writeHead(error ? 404 : 200, headers).end(bytes)
    })
  })
  await new Promise(resolve => server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${server.address().port}/course/`
  const browser = await launch()
  const stopServer = () => {
    server.close()
    server.closeAllConnections()
  }

  /** Runs `use` with a fresh profile, and fails if the page throws or contacts another site. */
  async function visit(address, options, use) {
    const context = await browser.newContext({ serviceWorkers: 'block', ...options })
    const problems = []
    const isElsewhere = /^(http|file)/.test(address) && !address.startsWith(url)
    const home = isElsewhere ? new URL('/', address).href : url
    context.on('weberror', error => problems.push(String(error.error())))
    context.on('request', request => {
      // The browser asks the site's own server for this by itself.
      if (request.url() === new URL('/favicon.ico', home).href) return
      if (!request.url().startsWith(home) && !request.url().startsWith('blob:')) {
        problems.push(request.url())
      }
    })
    context.setDefaultTimeout(Number(process.env.TIMEOUT_MS ?? 180_000))
    try {
      const page = await context.newPage()
      await page.goto(new URL(address, url).href)
      await use(page)
      assert.deepEqual(problems, [])
    } finally {
      await context.close()
    }
  }
  const stop = async () => {
    await browser.close()
    stopServer()
  }
  return { url, sent, host, visit, stopServer, stop }
}

/** Runs named tests one after another, then stops the site. ONLY=TEXT selects by name. */
export async function runTests(site, tests) {
  for (const [name, test] of Object.entries(tests)) {
    if (!name.includes(process.env.ONLY ?? '')) continue
    try {
      await test()
      console.log(`ok      ${name}`)
    } catch (error) {
      console.log(`FAILED  ${name}\n${error.stack}`)
      process.exitCode = 1
    }
  }
  await site.stop()
}

export const button = (page, name) => page.getByRole('button', { name }).first()
export const entity = (page, id) => page.locator(
  `[data-entity="${id}"], .sandbox button[data-id="${id.replace('button:', '')}"]`)

/** Waits until a thing in the picture has an accessible name that matches. */
export const described = (page, id, pattern) =>
  entity(page, id).and(page.getByRole('button', { name: pattern })).waitFor()

export const chosen = (page, id) => entity(page, id).and(page.locator('[aria-pressed=true]')).waitFor()

/** Firefox's driver has no touch screen, so there a phone gets the mouse. */
export const tap = control => isFirefox ? control.click() : control.tap()

/** With a finger or the mouse, on the canvas where the thing is drawn. */
export async function press(page, id) {
  await entity(page, id).scrollIntoViewIfNeeded()
  const { x, y, width, height } = await entity(page, id).boundingBox()
  // The middle of a broker is covered by its records.
  const point = [x + width / 2, y + Math.min(height / 2, 16)]
  if (page.viewportSize().width < 700 && !isFirefox) await page.touchscreen.tap(...point)
  else await page.mouse.click(...point)
}

export async function assertFits(page) {
  const overflow = await page.evaluate(() =>
    Math.max(document.documentElement.scrollWidth, document.querySelector('main').scrollWidth))
  assert.equal(overflow, page.viewportSize().width, 'the page is wider than the screen')
}

export async function shoot(page, name) {
  if (!process.env.SCREENSHOTS) return
  await page.waitForTimeout(300)
  await page.screenshot({ path: path.join(process.env.SCREENSHOTS, `${name}.png`) })
}

/** Firefox's driver reports no download of a blob, so this waits for the file itself. */
async function downloadInFirefox(page, click) {
  await click()
  for (let waited = 0; waited < 600; ++waited) {
    const [name, unfinished] = fs.readdirSync(downloadsPath)
    if (name && !unfinished && !name.endsWith('.part') && fs.statSync(path.join(downloadsPath, name)).size > 0) {
      fs.renameSync(path.join(downloadsPath, name), path.join(scratch, name))
      return path.join(scratch, name)
    }
    await page.waitForTimeout(100)
  }
  throw new Error('no file was saved')
}

/** Clicks, and returns the path of the file that is saved. */
export async function download(page, click) {
  if (isFirefox) return downloadInFirefox(page, click)
  const [saved] = await Promise.all([page.waitForEvent('download'), click()])
  const file = path.join(scratch, saved.suggestedFilename())
  await saved.saveAs(file)
  return file
}

export async function sharedLink(page) {
  await page.locator('header nav').waitFor()
  if (await button(page, 'Menu').isVisible()) await button(page, 'Menu').click()
  await button(page, 'Share link').click()
  return page.getByRole('textbox', { name: 'Link' }).inputValue()
}
