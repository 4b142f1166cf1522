// The JSON that the engine (sim/pages) takes and returns, and the messages to and from its worker.

/** What a link holds. Times are nanoseconds of virtual time. */
export interface Place {
  sandbox?: string
  /** The user has changed nothing in this sandbox. */
  isUntouched?: boolean
  /** The user has changed this document, so only this place holds it. */
  isChanged?: boolean
  /** The finding whose problem a document opens on. */
  check?: string
  /** The record that it is asked about. */
  about?: string
  /** Of the records that the user sends in a sandbox. */
  key?: string
  value?: string
  scenario?: string
  lesson?: string
  text?: string
  /** Of a minimized run: the text of the user's own document. A shared link leaves it out. */
  subject?: string
  subjectVariant?: string
  /** The view, the zoom and the open problem, in the engine's words. */
  shows?: string
  /** The scenario of a comparison's second run, and the titles of both runs. */
  beside?: string
  title?: string
  besideTitle?: string
  file?: string
  variant?: string
  step?: number
  at?: number
  live?: number
}

export interface Request { do: string, [argument: string]: unknown }

// In items and entities, lengths are hundredths of a pixel, and colors are 0xRRGGBBAA.
type Box = [x: number, y: number, width: number, height: number]
export type Shape = [
  kind: 0 | 1 | 2 | 3, ...Box, radius: number, fill: number, hatch: number, hatchColor: number,
  pen: number, penWidth: number, dash: number, points: number[],
]
export type Label = [
  kind: 4, ...Box, text: string, size: number, color: number, align: number, bold: number,
  mono: number, strike: number,
]
export type Entity = [id: string, ...Box, name: string, description: string]

export interface Pane {
  x: number
  y: number
  scale: number
  width: number
  height: number
  ground: number
  items: (Shape | Label)[]
  entities: Entity[]
}

export interface Playback {
  clock: string
  event: string
}

export interface Lesson {
  page: Block
  title: string
  phase: 'asking' | 'going' | 'told' | 'trying' | 'finished'
  step: number
  asksToPoint: boolean
  hasTimeline: boolean
  takesActions: boolean
  /** Only in a lab: the ID that has selected its variant. */
  student?: string
}

export interface Cell { text?: string, tone?: string, action?: Request }
export interface Row { cells: Cell[], action?: Request, tip?: string, parts?: Row[] }

/** A part of a page, as in sim/screen/page/page.h. What is empty or false is omitted. */
export interface Block {
  kind: 'column' | 'row' | 'list' | 'grid' | 'group' | 'tiles' | 'card' | 'tile' | 'text' | 'button' | 'fold'
    | 'entry' | 'answer' | 'choice' | 'progress' | 'field' | 'setting' | 'filter' | 'number' | 'editor' | 'toggle' | 'report' | 'table' | 'article'
  id?: string
  text?: string
  tone?: string
  label?: string
  value?: string
  action?: Request
  isOn?: boolean
  isDisabled?: boolean
  parts?: Block[]
  style?: 'plain' | 'tree' | 'matrix' | 'figures' | 'log' | 'history'
  columns?: string[]
  rows?: Row[]
  /** How many rows of a log come before `rows`. */
  omitted?: number
}

/** `line` is 0 if it is not in the text. */
export interface TextError { line: number, column: number, message: string }
export interface Completions { typed: string, choices: { text: string, help: string, fallback: string }[] }

export interface Draft { errors: TextError[] }

export interface Search { page: Block, isRunning: boolean }

export interface Run {
  /** The open problem has no cause and fix yet. */
  isUndiagnosed: boolean
  /** Null: a trace cannot be edited. */
  text: string | null
  /** The text of a file with a mistake, for which `text` only stands in. It comes once. */
  draft: string
  /** A minimized run of the user's document. */
  isView: boolean
  isChanged: boolean
  isSandbox: boolean
  canRerun: boolean
  isComparing: boolean
  title: string
  variant: string
  variants: { id: string, title: string }[]
  notice: string
  hash: string
  verdict: string
  report: string
}

/** `lesson`, `run`, `problems`, `place` and `answers` come only when they have changed. */
export interface State {
  /** The sandbox's next press is on the stage. */
  waitsOnStage?: boolean
  callout?: Block
  controls?: Block
  playback?: Playback
  lesson?: Lesson
  run?: Run
  problems?: Block
  /** The open tab next to a document's stage, and its page. Empty: the problems. */
  tab?: string
  tabPage?: Block
  place?: Place
  answers?: string
}

export interface Frame { panes: Pane[], timeline: Pane[], isMoving: boolean, state: State }

export interface Action {
  id: string
  title: string
  meaning: string
  whyNot: string
  choices: { id: string, title: string }[]
}

/** What a command leaves for the page to do. */
export interface Reply {
  download?: { name: string, text?: string, path?: string, bytes?: Uint8Array<ArrayBuffer> }
  ask?: { label: string, text: string }
  menu?: { entity: string, actions: Action[] }
  targets?: { entity: string, name: string, state: string }[]
  /** Why a press did nothing. The top of the stage says so too. */
  refusal?: string
  choose?: { title: string, entries: { text: string, detail?: string, request: Request }[] }
  go?: Place
  share?: Place
  /** A sandbox that the command has put aside. */
  replaced?: Place
  /** The answer file, if the command has changed it. */
  answers?: string
  /** For the document that `go` opens: show its editor. */
  opens?: 'edit'
  tell?: { title: string, text: string }
  /** The audit's files, if they are now other ones. */
  files?: AuditFile[]
}

export interface AuditFile { name: string, text: string }

export interface DroppedFile { path: string, bytes: Uint8Array }

export type ToWorker =
  | { module: WebAssembly.Module, files: Record<string, string> }
  | { request: Request, file?: DroppedFile }

/** The worker replies to its requests in order. */
export type FromWorker =
  | { reply: string, bytes?: Uint8Array<ArrayBuffer> }
  | { part: number, text: string }
  | { crash: string }
