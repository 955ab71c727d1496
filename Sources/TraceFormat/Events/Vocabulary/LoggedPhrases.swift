/// Phrases of well-known Raft libraries, for the stages that must judge a line before its format is known.
package enum LoggedPhrases {
  /// What the traces and logs of many implementations say when a server changes its role or votes, in lower case.
  package static let ofElections = [
    "rolechanged", "votegranted", "becomeleader", "become_leader", "becomecandidate", "become_candidate",
    "became leader", "became candidate", "entering leader state", "entering candidate state", "election won",
    "elected leader",
  ].map { Array($0.utf8) }

  /// Messages that libraries log in this order within one step, often without a term.
  package static let orderedPairs = [
    ("initial configuration", "entering follower state"), ("election won", "entering leader state"),
    ("became candidate", "became leader"), (#""format""#, #""event""#),
  ].map { (Array($0.utf8), Array($1.utf8)) }
}
