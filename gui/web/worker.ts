// Runs the engine off the page's thread. Its files exist only in this worker's memory.

import createEngine, { type Engine } from './engine.mjs'
import type { FromWorker, Reply, ToWorker } from './protocol.js'

const progressInterval = 80
let lastProgress = 0
let lastError = ''

function post(message: FromWorker): void {
  self.postMessage(message)
}

function reportProgress(line: string): void {
  if (performance.now() < lastProgress + progressInterval) return
  lastProgress = performance.now()
  post({ part: parseFloat(line), text: line.slice(line.indexOf(' ') + 1) })
}

async function start(module: WebAssembly.Module, files: Record<string, string>): Promise<Engine> {
  const engine = await createEngine({
    instantiateWasm: (imports, done) =>
      void WebAssembly.instantiate(module, imports).then(done, crash),
    print: reportProgress,
    printErr: line => { lastError ||= line },
  })
  engine.FS.mkdirTree('/files')
  for (const [path, text] of Object.entries(files)) {
    engine.FS.mkdirTree('/' + path.slice(0, path.lastIndexOf('/')))
    engine.FS.writeFile('/' + path, text)
  }
  return engine
}

function serve(engine: Engine, message: Extract<ToWorker, { request: unknown }>): void {
  if (message.file) engine.FS.writeFile(message.file.path, message.file.bytes)
  lastProgress = 0
  const request = engine.stringToNewUTF8(JSON.stringify(message.request))
  const reply = engine.UTF8ToString(engine._brokerscope_handle(request))
  engine._free(request)
  const path = message.request.do === 'save' && (JSON.parse(reply) as Reply).download?.path
  post({ reply, bytes: path ? new Uint8Array(engine.FS.readFile(path)) : undefined })
}

function crash(error: unknown): void {
  post({ crash: lastError || (error instanceof Error ? error.message : '') })
}

let started: Promise<Engine>
self.onmessage = ({ data }: MessageEvent<ToWorker>) => {
  if ('module' in data) started = start(data.module, data.files)
  else started.then(engine => serve(engine, data)).catch(crash)
}
