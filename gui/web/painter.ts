// Paints the engine's draw lists on a canvas, the way gui/canvas/painter.cpp does with Qt.

import type { Label, Pane, Shape } from './protocol.js'

type Context = CanvasRenderingContext2D

/** Items are in hundredths of a pixel. */
export const unit = 0.01
const hatchStep = 7
const dashes = [[], [5, 2], [1.25, 1.75]]
const aligns = ['left', 'center', 'right'] as const
/** Of the font size. The eye takes the middle of the capitals for the middle of a line. */
const capitalHeight = 0.73

const colors = new Map<number, string>()
function css(color: number): string {
  let text = colors.get(color)
  if (!text) colors.set(color, text = '#' + color.toString(16).padStart(8, '0'))
  return text
}

const isVisible = (color: number) => color % 256 > 0

function trace(context: Context, shape: Shape): void {
  const [x, y, width, height] = [shape[1] * unit, shape[2] * unit, shape[3] * unit, shape[4] * unit]
  const points = shape[12]
  context.beginPath()
  if (shape[0] === 0) {
    context.roundRect(x, y, width, height, Math.max(shape[5] * unit, 0))
  } else if (shape[0] === 1) {
    const [across, down] = [Math.abs(width) / 2, Math.abs(height) / 2]
    context.ellipse(x + width / 2, y + height / 2, across, down, 0, 0, 2 * Math.PI)
  } else {
    for (let i = 0; i < points.length; i += 2) {
      context.lineTo(points[i] * unit, points[i + 1] * unit)
    }
    if (shape[0] === 3) context.closePath()
  }
}

function boundsOf(shape: Shape): number[] {
  const [kind, x, y, width, height] = shape
  if (kind < 2) return [x, y, x + width, y + height].map(value => value * unit)
  const [xs, ys] = [0, 1].map(axis => shape[12].filter((_, i) => i % 2 === axis))
  return [Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)].map(v => v * unit)
}

/** Within the current path. `hatch` is 1 for diagonal lines, 2 for crossed ones, 3 for dots. */
function paintHatch(context: Context, shape: Shape): void {
  const [left, top, right, bottom] = boundsOf(shape)
  const [hatch, height] = [shape[7], bottom - top]
  const line = (x0: number, y0: number, x1: number, y1: number) => {
    context.moveTo(x0, y0)
    context.lineTo(x1, y1)
  }
  context.save()
  context.clip()
  context.beginPath()
  for (let x = hatch === 3 ? left + hatchStep / 2 : left - height; x < right; x += hatchStep) {
    if (hatch < 3) line(x, bottom, x + height, top)
    if (hatch === 2) line(x, top, x + height, bottom)
    for (let y = top + hatchStep / 2; hatch === 3 && y < bottom; y += hatchStep)
      line(x, y, x + 0.01, y)
  }
  context.setLineDash([])
  context.lineCap = 'round'
  context.lineWidth = hatch === 3 ? 2 : 1.2
  context.strokeStyle = css(shape[8])
  context.stroke()
  context.restore()
}

function paintShape(context: Context, shape: Shape): void {
  const [kind, , , , , , fill, hatch, hatchColor, pen, penWidth, dash] = shape
  trace(context, shape)
  if (kind !== 2 && isVisible(fill)) {
    context.fillStyle = css(fill)
    context.fill()
  }
  if (hatch > 0 && isVisible(hatchColor)) {
    paintHatch(context, shape)
    trace(context, shape)
  }
  if (!isVisible(pen) || penWidth <= 0) return
  context.strokeStyle = css(pen)
  context.lineWidth = penWidth * unit
  context.lineCap = dash === 0 ? 'round' : 'butt'
  context.setLineDash(dashes[dash].map(length => length * penWidth * unit))
  context.stroke()
}

function paintLabel(context: Context, label: Label): void {
  const [, x, y, width, height, text, size, color, align, bold, mono, strike] = label
  const family = mono ? '"Brokerscope Mono", monospace' : '"Brokerscope Sans", sans-serif'
  context.font = `${bold ? 700 : 400} ${size * unit}px ${family}`
  context.textAlign = aligns[align]
  context.fillStyle = css(color)
  const anchor = (x + width * align / 2) * unit
  const middle = (y + height / 2) * unit
  context.fillText(text, anchor, middle + size * unit * capitalHeight / 2)
  if (!strike) return
  const length = context.measureText(text).width
  context.fillRect(anchor - length * align / 2, middle, length, 1)
}

/** Sizes the canvas to the panes, and paints them. */
export function paint(canvas: HTMLCanvasElement, panes: Pane[], density = devicePixelRatio): void {
  const width = Math.round(Math.max(1, ...panes.map(pane => pane.x + pane.width * pane.scale)))
  const height = Math.round(Math.max(1, ...panes.map(pane => pane.y + pane.height * pane.scale)))
  const [across, down] = [Math.round(width * density), Math.round(height * density)]
  if (canvas.width !== across || canvas.height !== down) {
    Object.assign(canvas, { width: across, height: down })
    Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` })
  }
  const context = canvas.getContext('2d')
  if (!context) return
  context.lineJoin = 'round'
  for (const pane of panes) {
    const scale = density * pane.scale
    context.save()
    context.setTransform(scale, 0, 0, scale, pane.x * density, pane.y * density)
    context.beginPath()
    context.rect(0, 0, Math.ceil(pane.width), Math.ceil(pane.height))
    if (panes.length > 1) context.clip()
    context.fillStyle = css(pane.ground)
    context.fill()
    for (const item of pane.items) {
      if (item[0] === 4) paintLabel(context, item)
      else paintShape(context, item)
    }
    context.restore()
  }
}
