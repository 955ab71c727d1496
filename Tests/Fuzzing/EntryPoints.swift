import Foundation

/// Writes more seeds to the folder that FORM_SEEDS names, and exits, instead of fuzzing.
@_cdecl("LLVMFuzzerInitialize")
public func initialize(_ count: UnsafeMutableRawPointer, _ arguments: UnsafeMutableRawPointer) -> CInt {
  let environment = ProcessInfo.processInfo.environment
  guard let folder = environment["FORM_SEEDS"] else { return 0 }
  do {
    try FormSeeds.write(to: folder, step: environment["STEP"].flatMap { Int($0) } ?? 1)
  } catch {
    fatalError("\(error)")
  }
  exit(0)
}

/// Reads one input; libFuzzer reports it if this traps, hangs or exhausts memory.
@_cdecl("LLVMFuzzerTestOneInput")
public func testOneInput(_ data: UnsafePointer<UInt8>, _ size: Int) -> CInt {
  FuzzInput(Array(UnsafeBufferPointer(start: data, count: size))).read()
  return 0
}

/// Changes an input in place, half of the time as text and otherwise with libFuzzer's own mutations.
@_cdecl("LLVMFuzzerCustomMutator")
public func mutate(_ data: UnsafeMutablePointer<UInt8>, _ size: Int, _ maximum: Int, _ seed: UInt32) -> Int {
  var mutator = TextMutator(random: SeededRandom(seed: UInt64(seed)))
  guard Bool.random(using: &mutator.random),
    let bytes = mutator.mutated(Array(UnsafeBufferPointer(start: data, count: size))), bytes.count <= maximum
  else { return LLVMFuzzerMutate(data, size, maximum) }
  data.update(from: bytes, count: bytes.count)
  return bytes.count
}
