// The service worker. It keeps a copy of the site, which is used only when the server fails or
// does not respond, so a teacher's changes show on the next visit.

interface ServiceEvent extends Event {
  request: Request
  waitUntil(work: Promise<unknown>): void
  respondWith(response: Promise<Response>): void
}

// Several courses can share one origin.
const cacheName = `brokerscope ${new URL('.', location.href).pathname}`

// Without this, a browser guesses how long a file stays fresh, which can be days (RFC 9111, 4.2.2).
const revalidated: RequestInit = { cache: 'no-cache' }
const patienceMs = 4000
/** While the server is silent, the other files of a page do not each wait for it again. */
let isServerSilent = false

declare function skipWaiting(): Promise<void>

async function copySite(): Promise<void> {
  const names = (await (await fetch('files.txt', revalidated)).text()).trim().split('\n')
  const addresses = ['./', ...names.map(encodeURIComponent)]
  await (await caches.open(cacheName)).addAll(addresses.map(one => new Request(one, revalidated)))
  await skipWaiting()
}

async function respond(event: ServiceEvent): Promise<Response> {
  const cache = await caches.open(cacheName)
  const address = event.request.url.replace(/[?#].*/, '')
  const copy = await cache.match(address)
  if (event.request.mode === 'navigate') isServerSilent = false
  const fresh = fetch(event.request, revalidated).then(response => {
    isServerSilent = false
    if (response.status === 200) event.waitUntil(cache.put(address, response.clone()))
    return response
  }, () => Response.error())
  event.waitUntil(fresh)
  if (!copy) return fresh
  if (isServerSilent) return copy
  const timeout = new Promise<undefined>(resolve => setTimeout(() => resolve(undefined), patienceMs))
  const response = await Promise.race([fresh, timeout])
  if (!response) isServerSilent = true
  return !response || response.type === 'error' || response.status >= 500 ? copy : response
}

self.addEventListener('install', event => (event as ServiceEvent).waitUntil(copySite()))
self.addEventListener('fetch', plain => {
  const event = plain as ServiceEvent
  if (event.request.method === 'GET') event.respondWith(respond(event))
})
