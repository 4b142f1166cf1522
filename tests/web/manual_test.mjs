// The manual as a site: beside the web app, and from a disk. `visit` fails if another host is contacted.

import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { desktop, phone, root, runTests, scratch, shoot, startSite } from './site.mjs'

const site = await startSite()
const folder = path.join(scratch, 'course/manual')
fs.cpSync(path.join(root, 'build/manual'), folder, { recursive: true })

async function findSetting(page) {
  await page.getByRole('textbox', { name: 'Search' }).pressSequentially('min.insync.replicas', { delay: 50 })
  const result = page.locator('.md-search-result a[href*="design/replication.html"][href*="#acks-and"]')
  await result.waitFor()
  await shoot(page, 'manual-search')
  await result.click()
  await page.getByRole('heading', { name: /^Replication and the controller/ }).waitFor()
}

await runTests(site, {
  'the search finds a setting': () => site.visit('manual/', desktop, findSetting),

  'the search also works from a disk': () =>
    site.visit(pathToFileURL(path.join(folder, 'index.html')).href, desktop, findSetting),

  'the tutorial has its pictures, and fits a phone': () =>
    site.visit('manual/tutorial.html', phone, async page => {
      const widths = await page.locator('article img').evaluateAll(all => all.map(one => one.naturalWidth))
      assert.ok(widths.length > 0 && !widths.includes(0), `widths of the pictures: ${widths}`)
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), phone.viewport.width)
      await shoot(page, 'manual-phone')
    }),
})
