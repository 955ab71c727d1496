import Foundation

/// Seeds in every form of input that the tests know: archives, encodings, pastes, exports of collectors and loggers' frames.
enum FormSeeds {
  /// Keeps an export or an archive within the fuzzer's limit on length.
  private static let lineCount = 4

  /// Writes one in `step` of the seeds to a folder.
  static func write(to folder: String, step: Int) throws {
    let samples = InputSample.all.filter(\.violates)
    let pairs = InputForm.all.flatMap { form in
      samples.filter { form.kinds.contains($0.kind) }.map { (form: form, sample: $0) }
    }
    for (number, pair) in pairs.enumerated() where number.isMultiple(of: step) {
      let bytes = files(of: pair.sample, in: pair.form).map(\.bytes).joined(separator: FuzzInput.separator)
      try Data(bytes).write(to: URL(filePath: "\(folder)/form-\(number)"))
    }
  }

  private static func files(of sample: InputSample, in form: InputForm) -> [StoredFile] {
    let logs = sample.logs.prefix(1).map { LogText(name: $0.name, lines: Array($0.lines.prefix(lineCount))) }
    return switch form.change {
    case .text(let change): change(logs).map { StoredFile($0) }
    case .stored(let change): change(logs.map { StoredFile($0) })
    }
  }
}
