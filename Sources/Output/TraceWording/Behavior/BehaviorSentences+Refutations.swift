import RaftTraceChecker
import TraceFormat

/// The replay's findings in terms of states, because a model may have neither disks nor messages.
extension BehaviorSentences {
  func words(for refutation: Refutation, in number: Int) -> (headline: String, cause: String) {
    let place = definedAction(of: number) ?? "the step to state \(number)"
    guard let miss = refutation.nearMisses.first, let state = self[number] else {
      return (sentences.fault(refutation), "In \(place), \(sentences.wrongStep(of: refutation)).")
    }
    let (server, old) = (sentences.name(refutation.server), predecessor(of: state)?[refutation.server])
    let (headline, cause) = ("\(server) \(miss.rule.fault)", "In \(place), \(effect(of: state)).")
    switch miss.rule.entry {
    case .restartKeepsLog: return ("\(server) did not keep its log in a restart", cause)
    case .restartKeepsTerm: return ("\(server) did not keep its term in a restart", cause)
    case .commitDoesNotFall: return ("\(server) lowered its commit index", cause)
    case .changeIsOneStep: return ("\(server) changed more than one voter at once", cause)
    case .truncateOnlyOnConflict: return ("\(server) removed entries without a conflict", cause)
    case .acceptNeedsPrevious:
      for event in state.events where event.server == refutation.server {
        guard case .messageReceived(let message) = event.kind,
          case .appendEntriesRequest(let request) = message.body,
          let previous = request.prevLog.value,
          let own = old?.log?.first(where: { $0.index == previous.index })?.term.value, own != previous.term
        else { continue }
        return (
          headline,
          "In \(place), \(server) accepts a request that follows entry \(previous.index) of term \(previous.term), although its own entry \(previous.index) has term \(own)."
        )
      }
    default: break
    }
    guard let expected = sentences.expectation(miss) else { return (headline, cause) }
    let found = sentences.finding(miss, isForFormula: false).map { ", and the step has \($0)" } ?? ""
    return (
      headline, "In \(place), \(sentences.wrongStep(of: refutation)). Raft requires \(expected)\(found)."
    )
  }
}
