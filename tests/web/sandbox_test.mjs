// The sandbox in a browser: with a mouse, a finger and keys alone; as a link; without a network.

import assert from 'node:assert/strict'
import fs from 'node:fs'
import zlib from 'node:zlib'
import {
  assertFits, brokerscope, button, chosen, described, desktop, download, entity, laptop, phone, press,
  root, runTests, scratch, sharedLink, shoot, startSite,
} from './site.mjs'

const site = await startSite()
const callout = (page, text) => page.getByRole('status').filter({ hasText: text }).waitFor()

/** A search can end before a click arrives. So the page gets nothing after its first progress. */
const stallNextLongRequest = page => page.evaluate(() => {
  const { prototype } = window.Worker
  const { postMessage } = prototype
  prototype.postMessage = function (message) {
    prototype.postMessage = postMessage
    const receive = this.onmessage
    this.onmessage = event => {
      receive(event)
      if ('part' in event.data) this.onmessage = null
    }
    this.postMessage(message)
  }
})

await runTests(site, {
  'a search finds a loss, which a link shows again and the run explains': async () => {
    let link, lost
    await site.visit('', desktop, async page => {
      await press(page, 'button:break')
      await callout(page, 'found a way')
      await press(page, 'button:speed')
      await described(page, 'button:score:lost', /lost, [1-9]/)
      await press(page, 'button:play')
      await described(page, 'button:play', /^Play/)
      await shoot(page, 'sandbox-loss')
      lost = await entity(page, 'button:score:lost').getAttribute('aria-label')
      const saved = await download(page, () => press(page, 'button:save'))
      assert.match(brokerscope('show', saved), /faults:/)
      link = await sharedLink(page)
    })
    await site.visit(link, { ...phone, colorScheme: 'dark' }, async page => {
      await described(page, 'button:score:lost', lost)
      await shoot(page, 'sandbox-loss-phone-dark')
      await press(page, 'button:explain')
      assert.match(await page.locator('[data-id=cause]').textContent(), /before the record was replicated/)
      await page.locator('aside').getByText(/broker-\d loses power/).first().waitFor()
      await described(page, 'button:score:lost', lost)
      await assertFits(page)
      await shoot(page, 'explain-phone-dark')
    })
  },

  'the links of release 9b65f67 open': async () => {
    const links = fs.readFileSync(`${root}/tests/compat/9b65f67/links/links.txt`, 'utf8')
    const shows = [
      page => page.getByText('What will the shop do?').first().waitFor(),
      page => page.getByText('Verdict:').first().waitFor(),
      page => page.getByText('Verdict:').first().waitFor(),
      async page => {
        const saved = await download(page, () => press(page, 'button:save'))
        assert.match(fs.readFileSync(saved, 'utf8'), /crash: broker-/)
      },
    ]
    for (const [i, link] of links.trim().split('\n').entries()) await site.visit(link, desktop, shows[i])
  },

  'the link of release 4fb680f opens where it was stopped': () => {
    const link = fs.readFileSync(`${root}/tests/compat/4fb680f/class/sandbox-link.txt`, 'utf8')
    return site.visit(link.trim(), desktop, async page => {
      await described(page, 'node:broker-1', /isolated/)
      const scores = { sent: 27, processed: 20, waiting: 7, lost: 0, 'out-of-order': 3 }
      for (const [id, count] of Object.entries(scores))
        await described(page, `button:score:${id}`, new RegExp(`, ${count}\\b`))
    })
  },

  'the links of release 4d70437 open with their faults': async () => {
    const links = fs.readFileSync(`${root}/tests/compat/4d70437/sandbox/links.txt`, 'utf8')
    const [built, shared, continued] = links.trim().split('\n')
    for (const [link, state] of [[built, /crashed/], [shared, /isolated/], [continued, /crashed/]])
      await site.visit(link, desktop, page => described(page, 'node:broker-1', state))
  },

  'a finger crashes a broker and adds another': () => site.visit('', phone, async page => {
    await press(page, 'button:crash')
    await described(page, 'button:crash', /selected/)
    await press(page, 'node:broker-2')
    await described(page, 'node:broker-2', /crashed/)
    await assertFits(page)
    await shoot(page, 'sandbox-phone')
    await press(page, 'button:brokers:+')
    await entity(page, 'node:broker-3').waitFor()
    await shoot(page, 'sandbox-phone-settings')
  }),

  'on a small phone, a callout is in view and moves nothing, and a tool brings back the stage': () =>
    site.visit('', { ...phone, viewport: { width: 375, height: 553 } }, async page => {
      await press(page, 'button:play')
      await described(page, 'button:play', /^Play/)
      await entity(page, 'node:producer-1').scrollIntoViewIfNeeded()
      const place = () => entity(page, 'node:producer-1').boundingBox()
      const before = await place()
      await press(page, 'node:producer-1')
      const { y, height } = await page.locator('[data-id=callout]').boundingBox()
      assert.ok(y > 0 && y + height <= 553)
      assert.deepEqual(await place(), before)
      await shoot(page, 'sandbox-small-phone')
      await press(page, 'button:dismiss')
      for (const id of ['more', 'layers']) await entity(page, `button:${id}`).click()
      await page.waitForFunction(() => {
        const top = document.querySelector('[data-entity^="button:show:"]')?.getBoundingClientRect().top ?? -1
        return top > 0 && top < 553
      })
    }),

  'on a small phone, a dimmed control says why': () =>
    site.visit('', { ...phone, viewport: { width: 375, height: 553 } }, async page => {
      await press(page, 'button:min-isr:-')
      await page.locator('.notice').waitFor()
    }),

  'a share group continues from a link, on a phone': async () => {
    let link
    await site.visit('', laptop, async page => {
      for (const control of ['consumers:+', 'more']) {
        await press(page, `button:${control}`)
        await entity(page, 'node:consumer-2').waitFor()
      }
      await press(page, 'button:group-type:share')
      await chosen(page, 'button:group-type:share')
      link = await sharedLink(page)
    })
    await site.visit(link, phone, async page => {
      await press(page, 'button:play')
      await described(page, 'group:0', /^Share group.*members: 2/)
      await described(page, 'button:score:processed', /processed, [1-9]/)
      await assertFits(page)
      await shoot(page, 'share-group-phone')
    })
  },

  'keys alone crash a broker and undo it': () => site.visit('', desktop, async page => {
    await entity(page, 'node:broker-1').waitFor()
    await page.keyboard.press('1')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await described(page, 'node:broker-2', /crashed/)
    await page.keyboard.press('Control+z')
    await described(page, 'node:broker-2', /^broker-2, Leader of/)
    await press(page, 'button:brokers:+')
    await entity(page, 'node:broker-3').waitFor()
    await page.keyboard.press(' ')
    await described(page, 'button:play', /^Play/)
    assert.equal(await entity(page, 'node:broker-4').count(), 0)
  }),

  'a reload, a new tab and a saved file continue the sandbox': () => site.visit('', laptop, async page => {
    const isKept = word => page.waitForFunction(
      text => localStorage.getItem('brokerscope.sandbox')?.includes(text), word)
    await press(page, 'button:crash')
    await described(page, 'button:crash', /selected/)
    await press(page, 'node:broker-2')
    await described(page, 'node:broker-2', /crashed/)
    await page.reload()
    await described(page, 'node:broker-2', /crashed/)
    await shoot(page, 'sandbox-laptop')
    const tab = await page.context().newPage()
    await tab.goto(site.url)
    await described(tab, 'node:broker-2', /crashed/)
    await tab.close()

    const saved = await download(page, () => press(page, 'button:save'))
    await press(page, 'button:reset')
    await described(page, 'node:broker-2', /Leader of/)
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open…').click()])
    await chooser.setFiles(saved)
    await described(page, 'node:broker-2', /crashed/)
    // The address is a link to the file's run now, and a change must outlast that.
    // This waits until the new page's controls stand still.
    await entity(page, 'button:brokers:+').click()
    await entity(page, 'node:broker-3').waitFor()
    await isKept('add')
    await page.reload()
    await entity(page, 'node:broker-3').waitFor()
  }),

  'a file that opens slowly does not replace the own sandbox': () => site.visit('', laptop, async page => {
    await press(page, 'button:brokers:+')
    await entity(page, 'node:broker-3').waitFor()
    const saved = await download(page, () => press(page, 'button:save'))
    await press(page, 'button:consumers:+')
    await entity(page, 'node:consumer-2').waitFor()
    // Packing the file's link now takes longer than the time between two notes of the sandbox.
    await page.evaluate(() => {
      const { arrayBuffer } = Response.prototype
      Response.prototype.arrayBuffer = async function () {
        await new Promise(resolve => setTimeout(resolve, 3000))
        return arrayBuffer.call(this)
      }
    })
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open…').click()])
    await chooser.setFiles(saved)
    await page.waitForURL(/sandbox=/)
    const tab = await page.context().newPage()
    await tab.goto(site.url)
    await entity(tab, 'node:broker-3').waitFor()
    assert.equal(await entity(tab, 'node:consumer-2').count(), 1)
  }),

  'a lesson step and the sandbox are edited as documents, and the live cluster stays': async () => {
    await site.visit('', laptop, async page => {
      await press(page, 'button:consumers:+')
      await entity(page, 'node:consumer-2').waitFor()
      await button(page, 'Edit').click()
      await page.getByRole('searchbox').fill('linger')
      const linger = page.getByLabel(/linger\.ms$/)
      await linger.fill('200')
      await linger.press('Enter')
      await shoot(page, 'sandbox-settings')
      await page.waitForFunction(() => localStorage.getItem('brokerscope.sandbox')?.includes('linger.ms'))
      await button(page, 'Open as a document').click()
      await page.getByText('Verdict:').first().waitFor({ state: 'attached' })
      await page.goto(`${site.url}#lesson=when-is-it-safe&step=6`)
      await page.getByText(/^Step 6 of/).waitFor()
      await button(page, 'Edit').click()
      await page.locator('.entry', { hasText: 'Continue anyway' }).click()
      await entity(page, 'button:find').waitFor()
      await described(page, 'node:broker-1', /crashed/)
      await press(page, 'button:other')
      await described(page, 'button:other', /selected/)
      await press(page, 'node:broker-3')
      const before = page.url()
      for (const hasText of [/^Pause/, /manually/]) await page.locator('.entry', { hasText }).click()
      await described(page, 'node:broker-3', /paused/)
      await page.waitForURL(url => url.href !== before)
      await page.reload()
      await described(page, 'node:broker-3', /paused/)
      await page.getByRole('link', { name: 'Sandbox' }).click()
      await entity(page, 'node:consumer-2').waitFor()
      const picture = await download(page, () => button(page, 'Save picture').click())
      assert.equal(fs.readFileSync(picture).toString('latin1', 1, 4), 'PNG')
    })
    const continued = fs.readFileSync(`${root}/tests/compat/4fb680f/sandbox/continued.yaml`)
    await site.visit(`#text=${zlib.deflateRawSync(continued).toString('base64url')}`, phone, async page => {
      await page.locator('.event b', { hasText: '0.200 s' }).waitFor({ state: 'attached' })
      await assertFits(page)
    })
  },

  'a link from the desktop GUI opens': async () => {
    const steps = ['click button:crash', 'click node:broker-2', 'click button:share', `type ${site.url}`]
    fs.writeFileSync(`${scratch}/share.txt`, steps.join('\n'))
    brokerscope('gui', '--script', 'share.txt', '--ui-dump', 'shown.json')
    const [link] = fs.readFileSync(`${scratch}/shown.json`, 'utf8').match(/http:[^"\s]*#at=[^"\s]*/)
    await site.visit(link, desktop, page => described(page, 'node:broker-2', /crashed/))
  },

  'changing the sandbox of a link leaves the own sandbox as it was': () => site.visit('', laptop, async page => {
    const link = await sharedLink(page)
    await page.keyboard.press('Escape')
    await press(page, 'button:brokers:+')
    await entity(page, 'node:broker-3').waitFor()
    await page.goto(link)
    await entity(page, 'node:broker-3').waitFor({ state: 'detached' })
    await press(page, 'button:consumers:+')
    await page.waitForURL(url => url.href !== link)
    await page.reload()
    await entity(page, 'node:consumer-2').waitFor()
    await page.getByRole('link', { name: 'Sandbox' }).click()
    await entity(page, 'node:broker-3').waitFor({ timeout: 30_000 })
  }),

  'a canceled search leaves the cluster as it was': () => site.visit('', desktop, async page => {
    for (const control of ['brokers:+', 'more', 'idempotence:on']) {
      await press(page, `button:${control}`)
      await entity(page, 'node:broker-3').waitFor()
    }
    await chosen(page, 'button:acks:all')
    await stallNextLongRequest(page)
    await press(page, 'button:break')
    await button(page, 'Cancel').click()
    await described(page, 'button:play', /^Play/)
    await chosen(page, 'button:acks:all')
    await entity(page, 'node:broker-3').waitFor()
  }),

  'the language and the theme change in place': () => site.visit('', desktop, async page => {
    await button(page, '中文').click()
    await described(page, 'button:score:lost', /丢失/)
    await button(page, '深色').click()
    await page.waitForFunction(() => {
      const canvas = document.querySelector('.stage canvas')
      const [red, , , alpha] = canvas.getContext('2d').getImageData(2, 2, 1, 1).data
      return alpha === 255 && red < 40
    })
    await shoot(page, 'sandbox-zh-dark')
  }),

  'the first load is at most 4 MB': () =>
    site.visit('', { ...desktop, serviceWorkers: 'allow' }, async page => {
      await page.evaluate(() => navigator.serviceWorker.ready)
      const bytes = [...site.sent.values()].reduce((sum, size) => sum + size)
      console.log(`        first load: ${bytes} bytes`)
      assert.ok(bytes <= 4e6)
    }),

  // The server stays down, so this comes last.
  'a second visit needs no server': () =>
    site.visit('', { ...desktop, serviceWorkers: 'allow' }, async page => {
      await page.evaluate(() => navigator.serviceWorker.ready)
      site.stopServer()
      await page.reload()
      await page.getByRole('link', { name: 'Library' }).click()
      await page.getByRole('link', { name: /dup-lost-response/ }).click()
      await page.getByText('Verdict: as-expected').first().waitFor()
    }),
})
