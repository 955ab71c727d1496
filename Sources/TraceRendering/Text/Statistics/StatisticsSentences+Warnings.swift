import RaftTraceChecker
import TraceFormat

/// The headlines of warnings.
extension StatisticsSentences {
  /// A clause that says what is wrong, with the servers that it is about.
  func title(_ warning: ClusterWarning) -> String {
    let (servers, first) = (warning.servers, warning.findings[0])
    switch warning.name {
    case .testFailed:
      let name = first.failedTest?.name ?? ""
      return name.isEmpty
        ? "a test failed" : "\(name.hasPrefix("Test") ? "" : "test ")\(VisibleText.escaped(name)) failed"
    case .suspectedTwoLeaders where !first.contradiction.isEmpty:
      return "\(names(first.others)) both appear to lead \(term(first.term))"
    case .leaderless:
      if first.kind == .noLeaderAtEnd, first.reason != nil {
        return "the cluster has no leader when the logs end"
      }
      let own = warning.findings.filter { $0.kind == first.kind }.compactMap(\.server)
      guard first.kind == .noLeaderAtEnd else { return "\(few(own)) had no leader" }
      return
        "\(few(own)) \(own.count == 1 ? "has no leader when its log ends" : "have no leader when their logs end")"
    case .notAMember:
      return
        "\(first.others.isEmpty ? server(first) : other(first)) cannot be elected: it is not a voting member"
    case .followerStuck:
      let stuck = first.kind == .troubled && !first.others.isEmpty ? other(first) : server(first)
      return "\(stuck) \(first.kind == .troubled ? "failed to" : "does not") catch up"
    case .disruptiveServer:
      return "\(few(warning.findings.compactMap(\.by).uniqued)) forced a leader to step down"
    case .missingStep:
      return
        "the \(servers.count == 1 ? "log of" : "logs of") \(few(servers)) \(servers.count == 1 ? "lacks" : "lack") a step that Raft requires"
    case .commitStalled: return "the commit index of leader \(server(first)) stopped advancing"
    default:
      let summary = WarningWords(warning.name).summary
      guard !servers.isEmpty, let subject = ["a server ", "a leader "].first(where: summary.hasPrefix),
        servers.count == 1 || !summary.contains(" its ") && !summary.contains(" knows ")
      else { return summary }
      return "\(few(servers)) \(summary.dropFirst(subject.count))"
    }
  }

  private func few(_ servers: [ServerID]) -> String {
    servers.count > 3 ? "\(name(servers[0])) and \(servers.count - 1) other servers" : names(servers)
  }

  /// The warnings as a Markdown list, followed by a blank line; nothing if there are none.
  func markdown(_ warnings: [ClusterWarning]) -> [String] {
    let lines = warnings.flatMap { warning in
      ["- **warning:** \(MarkdownText.escaped(title(warning))) (`\(warning.name.rawValue)`)"]
        + warning.findings.prefix(Self.markdownFindingMaximum).map { finding in
          let place = finding.line.map { " (\(MarkdownText.code(sentences.location($0))))" } ?? ""
          return "  - \(MarkdownText.escaped(sentence(finding)))\(place)"
        }
    }
    return lines.isEmpty ? [] : lines + [""]
  }

  private static let markdownFindingMaximum = 5
}
