// The service worker. It keeps a copy of the site, which is used only when the server cannot be
// reached, so a teacher's changes show on the next visit.

interface ServiceEvent extends Event {
  request: Request
  waitUntil(work: Promise<unknown>): void
  respondWith(response: Promise<Response>): void
}

// Several courses can share one origin.
const cacheName = `brokerscope ${new URL('.', location.href).pathname}`

async function copySite(): Promise<void> {
  const names = (await (await fetch('files.txt')).text()).trim().split('\n')
  await (await caches.open(cacheName)).addAll(['./', ...names])
}

async function respond(event: ServiceEvent): Promise<Response> {
  const cache = await caches.open(cacheName)
  try {
    const response = await fetch(event.request)
    if (response.status === 200) event.waitUntil(cache.put(event.request, response.clone()))
    return response
  } catch {
    return await cache.match(event.request, { ignoreSearch: true }) ?? Response.error()
  }
}

self.addEventListener('install', event => (event as ServiceEvent).waitUntil(copySite()))
self.addEventListener('fetch', plain => {
  const event = plain as ServiceEvent
  if (event.request.method === 'GET') event.respondWith(respond(event))
})
