import RaftTraceChecker
import TraceFormat

/// The replay's findings in terms of states, because a model may have neither disks nor messages.
extension BehaviorSentences {
  func words(for refutation: Finding, in number: Int) -> (headline: String, cause: String) {
    let place = definedAction(of: number) ?? "the step to state \(number)"
    let headline = sentences.fault(refutation)
    guard let step = BrokenRule(refutation, sentences), let state = self[number] else {
      return (headline, "In \(place), \(sentences.wrongStep(of: refutation)).")
    }
    var cause = step.cause
    switch step.rule {
    case .restartKeepsLog, .restartKeepsTerm, .restartKeepsVote, .truncateOnlyOnConflict: cause = nil
    case .acceptNeedsPrevious:
      let log = predecessor(of: state)?[refutation.server]?.log
      for event in state.events where event.server == refutation.server {
        guard case .messageReceived(let message) = event.kind,
          case .appendEntriesRequest(let request) = message.body,
          let previous = request.prevLog.value,
          let own = log?.first(where: { $0.index == previous.index })?.term.value, own != previous.term
        else { continue }
        cause = step.mismatch(previous, own)
      }
    case .followerCommitBound where cause == nil:
      cause = "\(effect(of: state)), although it is not leader and no leader has reported that commit."
    default: break
    }
    return (headline, "In \(place), \(cause ?? "\(effect(of: state)).")")
  }
}
