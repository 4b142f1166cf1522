// What a page offers to the app around it.

import type { Stage } from './stage.js'

export interface Page {
  element: HTMLElement
  /** Its title and commands, if they stand in the header so that the stage gets their height. */
  readonly heading?: HTMLElement
  /** For the header's menu. */
  readonly commands?: HTMLElement[]
  stage?: Stage
  /** Whether it has used the key. */
  onKey?(event: KeyboardEvent): boolean
  /** The engine has done a command. */
  onCommand?(): void
  /** Takes dropped files, instead of the app opening them. */
  onFiles?(files: File[]): Promise<void>
}
