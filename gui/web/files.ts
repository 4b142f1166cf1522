// Files that the user chooses, drops or saves. None of them leaves the machine.

import { h } from './dom.js'
import { textBytesMax } from './links.js'
import { say } from './preferences.js'

const traceBytesMax = 256 << 20

export function saveFile(name: string, content: BlobPart): void {
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }))
  h('a', { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), 60_000)
}

export function chooseFiles(multiple: boolean, onchoose: (files: File[]) => void): void {
  const input = h('input', { type: 'file', multiple })
  input.onchange = () => onchoose([...input.files ?? []])
  input.click()
}

export function acceptDrops(ondrop: (files: File[]) => void): void {
  const mark = (isOver: boolean) => document.body.classList.toggle('dropping', isOver)
  document.ondragover = event => {
    if (!event.dataTransfer?.types.includes('Files')) return
    event.preventDefault()
    mark(true)
  }
  document.ondragleave = () => mark(false)
  document.ondrop = event => {
    mark(false)
    if (!event.dataTransfer?.files.length) return
    event.preventDefault()
    ondrop([...event.dataTransfer.files])
  }
}

/** Throws, without reading the file, if it is larger than its kind may be. */
export async function checkSize(file: File, mayBeTrace: boolean): Promise<void> {
  const isTrace = mayBeTrace && await file.slice(0, 8).text() === 'brktrace'
  const most = isTrace ? traceBytesMax : textBytesMax
  if (file.size <= most) return
  throw new Error(say('{} is too large. The limit is {} MiB.', file.name, most >> 20))
}
