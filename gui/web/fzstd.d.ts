// The part of the package fzstd that the page uses. Its module is copied next to the page's.

export function decompress(data: Uint8Array): Uint8Array<ArrayBuffer>
