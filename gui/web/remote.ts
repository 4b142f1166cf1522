// The page's end of the engine's worker.
//
// A busy worker receives no messages, and shared memory would need special headers. So long work
// is canceled by replacing the worker.

import { decompress } from './fzstd.js'
import type { DroppedFile, FromWorker, Reply, Request, ToWorker } from './protocol.js'

/** The request was canceled, or the engine crashed. `Remote.onRestart` has been told. */
export class Interrupted extends Error {}

interface Waiting {
  resolve(reply: unknown): void
  reject(error: Error): void
}

/**
 * The large files are stored compressed, because a plain web server does not compress. Zstandard
 * makes them a quarter smaller than the formats that browsers decompress.
 */
async function download(name: string): Promise<ReturnType<typeof decompress>> {
  // Over plain HTTP there is no service worker to ask for a republished course. The engine must
  // stay as old as the scripts that the browser has cached.
  const response = await fetch(name, { cache: name === 'lessons.bin' ? 'no-cache' : 'default' })
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`)
  return decompress(new Uint8Array(await response.arrayBuffer()))
}

async function downloadEngine(): Promise<WebAssembly.Module> {
  return WebAssembly.compile(await download('engine.bin'))
}

async function downloadCourse(): Promise<Record<string, string>> {
  return new Response(await download('lessons.bin')).json()
}

export class Remote {
  /** `part` is negative if it is unknown. Without arguments: the work has ended. */
  onProgress: (progress?: { part: number, text: string }) => void = () => {}
  /** A new engine has started, with no page open. `crash` says why, unless it was canceled. */
  onRestart: (crash?: string) => void = () => {}
  private worker: Worker
  private waiting: Waiting[] = []
  /** A worker that crashes before its first reply would do so again. */
  private hasReplied = false

  private constructor(private readonly setup: ToWorker) {
    this.worker = this.startWorker()
  }

  static async start(): Promise<Remote> {
    const [module, files] = await Promise.all([downloadEngine(), downloadCourse()])
    return new Remote({ module, files })
  }

  /** Rejects with the engine's message if the request fails. */
  call<T = Reply>(request: Request, file?: DroppedFile): Promise<T> {
    return new Promise((resolve, reject) => {
      this.waiting.push({ resolve, reject })
      this.worker.postMessage({ request, file } satisfies ToWorker)
    })
  }

  restart(crash?: string): void {
    this.worker.terminate()
    this.worker = this.startWorker()
    this.fail(new Interrupted())
    this.onProgress()
    this.onRestart(crash)
  }

  private fail(error: Error): void {
    for (const one of this.waiting.splice(0)) one.reject(error)
  }

  private startWorker(): Worker {
    const worker = new Worker('worker.js', { type: 'module' })
    worker.onmessage = ({ data }) => { if (worker === this.worker) this.receive(data) }
    worker.onerror = () => this.fail(new Error('worker.js did not start'))
    this.hasReplied = false
    worker.postMessage(this.setup)
    return worker
  }

  private receive(message: FromWorker): void {
    if ('part' in message) return this.onProgress(message)
    if ('crash' in message) {
      return this.hasReplied ? this.restart(message.crash) : this.fail(new Error(message.crash))
    }
    this.hasReplied = true
    this.onProgress()
    const reply = JSON.parse(message.reply) as Reply & { error?: string }
    if (reply.download) reply.download.bytes = message.bytes
    const waiting = this.waiting.shift()
    if (reply.error === undefined) waiting?.resolve(reply)
    else waiting?.reject(new Error(reply.error))
  }
}
