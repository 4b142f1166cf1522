// The part of the package gifenc that the page uses. Its module is copied next to the page's.

type Palette = number[][]
export function nearestColorIndex(palette: Palette, color: number[]): number
export function GIFEncoder(): {
  writeFrame(pixels: Uint8Array, width: number, height: number, options: {
    palette: Palette, delay: number, transparent: boolean, transparentIndex: number, dispose: number,
  }): void
  finish(): void
  bytes(): Uint8Array<ArrayBuffer>
}
