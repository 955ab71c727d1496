import Testing

/// Runs the tests of the target that `make quick` has linked with it, and takes the options of `swift test`.
@main struct QuickRunner {
  static func main() async { await Testing.__swiftPMEntryPoint() as Never }
}
