import TraceEvents
import TraceIO

/// The formats of programs whose lines often stand between a server's, with nothing else to tell them apart.
enum ForeignFormat: String {
  /// klog: `E0506 08:14:02.123456`.
  case kubernetes
  /// `[ERROR] plugin/errors: `.
  case coreDNS
  /// logrus on a terminal, as installers use it: `FATA[0395] `.
  case logrus

  @inline(__always)
  init?(_ line: Span<UInt8>) {
    if line.byte(5).is(" "), line.byte(8).is(":"), line[0].isOne(of: "IWEF"), line.endOfDigits(from: 1) == 5 {
      self = .kubernetes
    } else if line.byte(0).is("["), line.matches("] plugin/", at: line.skipping(from: 1, while: \.isLetter)) {
      self = .coreDNS
    } else if line.byte(4).is("["), line.byte(9).is("]"), line[0].isCapital, line.endOfDigits(from: 5) == 9 {
      self = .logrus
    } else {
      return nil
    }
  }

  var source: LineSource { LineSource(name: Array(rawValue.utf8), kind: .text) }

  /// Whether a line of Kubernetes within the server's process, as in k3s, ends that process or is about its store.
  static func concernsServer(_ line: Span<UInt8>) -> Bool {
    line.byte(0).is("F") || Platform.firstOffset(of: "etcdserver: ", in: line) != nil
      || Platform.firstOffset(of: "election lost", in: line) != nil
  }
}
