// Starts the web app.

import { h } from './dom.js'
import { look, say } from './preferences.js'
import { Remote } from './remote.js'
import { Shell } from './shell.js'

document.documentElement.dataset.theme = look.theme
const status = (...text: string[]) =>
  document.querySelector('main')?.replaceChildren(...text.map(line => h('p', '', line)))
status(say('Loading Brokerscope…'))

try {
  // A canvas does not wait for its fonts.
  const fonts = ['1em "Brokerscope Sans"', 'bold 1em "Brokerscope Sans"', '1em "Brokerscope Mono"']
  const [remote] = await Promise.all([
    Remote.start(), Promise.allSettled(fonts.map(font => document.fonts.load(font)))])
  await new Shell(remote).start()
  // Browsers allow service workers only over HTTPS and on localhost.
  navigator.serviceWorker?.register('offline.js').catch(() => {})
} catch (error) {
  status(say('Brokerscope could not start. Check your connection, or use a newer browser.'), String(error))
}
