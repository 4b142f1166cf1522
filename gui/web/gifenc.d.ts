// The part of the package gifenc that the page uses. Its module is copied next to the page's.

type Palette = number[][]
export function quantize(rgba: Uint8ClampedArray, colors: number): Palette
export function applyPalette(rgba: Uint8ClampedArray, palette: Palette): Uint8Array
export function GIFEncoder(): {
  writeFrame(pixels: Uint8Array, width: number, height: number, options: {
    palette: Palette, delay: number, transparent: boolean, transparentIndex: number, dispose: number,
  }): void
  finish(): void
  bytes(): Uint8Array<ArrayBuffer>
}
