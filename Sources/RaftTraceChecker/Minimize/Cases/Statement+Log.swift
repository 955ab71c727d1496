extension Statement {
  /// Whether it says what the server's log has or lacks.
  package var showsLog: Bool {
    switch self {
    case .started, .logEnd, .truncated, .appended, .entryFollows: true
    default: false
    }
  }
}
