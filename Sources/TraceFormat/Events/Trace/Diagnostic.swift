/// What a server logs about itself or a peer, apart from its steps of Raft: a problem or an ordinary event.
///
/// No violation rests on it.
public struct Diagnostic: AboutDiagnostic, Hashable, Sendable, BitwiseCopyable {
  /// What it reports; the native format, mappings and JSON reports have either kind under the key `trouble`.
  package enum Topic: Hashable, Sendable, BitwiseCopyable {
    case trouble(Trouble)
    case notice(Notice)
  }

  package var topic: Topic
  /// The other server that it is about.
  public var peer: Observed<ServerID>
  /// The duration of the delay, or the size of the clock difference, in nanoseconds.
  public var duration: Observed<UInt64>
  /// The number of affected items, such as dropped lines or entries missing up to `index`.
  public var count: Observed<Int>
  /// The index that the server should have reached: in its log for `panic`, in its state machine for `applyBehind`.
  public var index: Observed<LogIndex>
  /// The program's own error or panic message, shortened.
  public var detail: Observed<NameID>

  package init(
    _ topic: Topic, peer: Observed<ServerID> = .unknown, duration: Observed<UInt64> = .unknown,
    count: Observed<Int> = .unknown, index: Observed<LogIndex> = .unknown,
    detail: Observed<NameID> = .unknown
  ) {
    self.topic = topic
    self.peer = peer
    self.duration = duration
    self.count = count
    self.index = index
    self.detail = detail
  }
}

extension Diagnostic.Topic: CaseIterable, RawRepresentable {
  package static let allCases = Trouble.allCases.map(Self.trouble) + Notice.allCases.map(Self.notice)

  private static let troubleCount = UInt8(Trouble.allCases.count)
  private static let words = Trouble.allCases.map { "\($0)" } + Notice.allCases.map { "\($0)" }

  package init?(rawValue: UInt8) {
    guard rawValue < Self.allCases.count else { return nil }
    self = Self.allCases[Int(rawValue)]
  }

  /// Its place in `allCases`.
  package var rawValue: UInt8 {
    switch self {
    case .trouble(let trouble): trouble.rawValue
    case .notice(let notice): Self.troubleCount + notice.rawValue
    }
  }

  /// Its name in the native format, in mappings and in JSON reports.
  package var word: String { Self.words[Int(rawValue)] }
}

/// A diagnostic, or a summary of several with one topic.
package protocol AboutDiagnostic {
  var topic: Diagnostic.Topic { get }
}

extension AboutDiagnostic {
  /// Nil for an ordinary event.
  package var trouble: Trouble? {
    if case .trouble(let trouble) = topic { trouble } else { nil }
  }

  /// Nil for a problem.
  package var notice: Notice? {
    if case .notice(let notice) = topic { notice } else { nil }
  }
}
