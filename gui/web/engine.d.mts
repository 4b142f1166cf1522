// The module that Emscripten generates from engine.cpp.

export interface Engine {
  FS: {
    mkdirTree(path: string): void
    writeFile(path: string, data: string | Uint8Array): void
    readFile(path: string): Uint8Array
  }
  stringToNewUTF8(text: string): number
  UTF8ToString(pointer: number): string
  _brokerscope_handle(request: number): number
  _free(pointer: number): void
}

export default function createEngine(options: {
  instantiateWasm(
    imports: WebAssembly.Imports,
    done: (instance: WebAssembly.Instance) => void,
  ): void
  print(line: string): void
  printErr(line: string): void
}): Promise<Engine>
