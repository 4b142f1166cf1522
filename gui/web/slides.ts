// A page in a slide deck: live in an iframe, as an SVG picture, or as an animated GIF.

import type { App } from './app.js'
import type { Page } from './page.js'
import { closeDialog, entry, showDialog } from './dialogs.js'
import { h } from './dom.js'
import { saveFile } from './files.js'
import { GIFEncoder, nearestColorIndex } from './gifenc.js'
import { fragmentOf } from './links.js'
import { paint } from './painter.js'
import { look, say } from './preferences.js'
import type { Frame, Place } from './protocol.js'
import { Stage } from './stage.js'

const frameSeconds = 0.1
const framesMax = 200
/** The color of a GIF's pixel that stays as it was, which keeps the file small. */
const unchanged = 255

export function slidePage(app: App): Page {
  const stage = new Stage(app)
  const onKey = (event: KeyboardEvent) => {
    // With the focus in here, a presentation remote would not reach the deck. reveal.js takes these.
    const method = { PageDown: 'next', PageUp: 'prev' }[event.key]
    if (method) parent.postMessage(JSON.stringify({ method }), '*')
    return Boolean(method) || stage.onKey(event)
  }
  return { element: h('main', 'slide', stage.element, stage.transport), stage, onKey }
}

/** The most frequent colors stay exact. A quantizer would blend them, and moving records would leave stains. */
function changesOf(now: Uint32Array, before: Uint32Array) {
  const counts = new Map<number, number>()
  now.forEach((color, i) => { if (color !== before[i]) counts.set(color, (counts.get(color) ?? 0) + 1) })
  const colors = [...counts].sort((a, b) => b[1] - a[1]).map(([color]) => color)
  const rgb = (color = 0) => [color & 255, color >> 8 & 255, color >> 16 & 255]
  const palette = Array.from({ length: unchanged }, (_, i) => rgb(colors[i]))
  const places = new Map(colors.map(color => [color, nearestColorIndex(palette, rgb(color))]))
  const pixels = new Uint8Array(now.map((color, i) => color === before[i] ? unchanged : places.get(color) ?? 0))
  return { pixels, palette: [...palette, rgb()] }
}

/** Closing its dialog cancels it. */
async function saveAnimation(app: App): Promise<void> {
  const progress = h('progress', { max: framesMax, value: 0 })
  const dialog = showDialog(say('Recording the animation…'), progress)
  const [gif, canvas] = [GIFEncoder(), h('canvas')]
  const context = canvas.getContext('2d', { willReadFrequently: true })
  await app.remote.call({ do: 'start-film' })
  let before = new Uint32Array()
  for (let isLast = false; !isLast;) {
    if (!dialog.open || !context) return
    const frame = await app.remote.call<Frame>({ do: 'film', seconds: before.length && frameSeconds })
    isLast = ++progress.value === framesMax || !frame.isMoving
    paint(canvas, frame.panes, 1)
    const { data, width, height } = context.getImageData(0, 0, canvas.width, canvas.height)
    const now = new Uint32Array(data.buffer)
    const { pixels, palette } = changesOf(now, before)
    before = now
    const delay = isLast ? 3000 : 1000 * frameSeconds
    gif.writeFrame(pixels, width, height,
      { palette, delay, transparent: true, transparentIndex: unchanged, dispose: 1 })
  }
  gif.finish()
  closeDialog()
  saveFile('brokerscope.gif', gif.bytes())
}

export async function showSlideOptions(app: App): Promise<void> {
  const { text } = await app.remote.call<{ text: string }>({ do: 'slide-warning' })
  if (!text) return listSlideOptions(app)
  showDialog(text, entry(say('Continue anyway'), '', () => void listSlideOptions(app).catch(app.report)))
}

async function listSlideOptions(app: App): Promise<void> {
  const place = await app.remote.call<Place>({ do: 'slide' })
  const query = `?embed&lang=${look.language}&theme=${look.theme}`
  const src = new URL(query + await fragmentOf(place), location.href).href
  const { outerHTML } = h('iframe', { src, width: '960', height: '540', title: 'Brokerscope', frameBorder: '0' })
  const code = h('textarea', { value: outerHTML, readOnly: true, rows: 4, ariaLabel: say('Embed code') })
  // What real clients did fits in no link.
  const live = place.file ? [] : [
    h('p', 'quiet', say('Paste this into an HTML deck. It has only the stage and the transport bar.')), code]
  showDialog(say('For slides'), ...live,
    entry(say('Picture'), say('This moment, as SVG.'),
      () => void app.command({ do: 'svg' })),
    entry(say('Animation'), place.lesson ? say('This step, as GIF.')
      : say('The next 20 seconds, as GIF. To record what has happened, rewind first.'),
    () => void saveAnimation(app).catch(app.report)))
  code.select()
}
