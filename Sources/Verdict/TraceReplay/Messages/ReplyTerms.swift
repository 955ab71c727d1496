import TraceCore

/// The term in a consenting response, against the terms that its server had reached before the request arrived.
///
/// Raft §5.1 and Figure 2 (All Servers). A handler that fills in its response early writes the term that the server had when the
/// request arrived. A lower term than that is not explained by it.
extension MessageReplay {
  /// The term that the server had reached before each request that a response may answer, if the response has a lower one.
  static func term(contradictedBy response: Message, to requests: [OpenRequest]) -> Promises.Entered? {
    guard let term = response.term.value,
      requests.allSatisfy({ term < $0.promises.entered?.term ?? .zero })
    else { return nil }
    return requests.first?.promises.entered
  }

  /// Records that the server's term fell, or that it did not adopt the term of a request that it accepted.
  ///
  /// - Returns: false if the lines prove neither: the term may be unset, or a restart may have lost it.
  mutating func refute(
    _ response: Message, against entered: Promises.Entered, _ causes: [Witness?], _ line: Line
  ) -> Bool {
    guard let term = response.term.value, term > .zero, servers[line.slot].isFollowed,
      !entered.isFromEarlierProcess
    else { return false }
    // Each further response in that state would repeat the finding.
    guard servers[line.slot].refutedTerm != entered.term else { return true }
    servers[line.slot].refutedTerm = entered.term
    let rule: RuleTable = entered.isShown ? .termDoesNotFall : .higherTermIsAdopted
    tested(rule)
    var finding = finding(
      line, .sent(response), NearMiss(of: rule, expected: .term(entered.term), found: .term(term)),
      term: term, because: causes)
    finding.refutation.add(trigger: causes.last ?? nil)
    record(finding, line)
    return true
  }
}
