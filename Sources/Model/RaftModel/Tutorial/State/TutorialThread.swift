/// A running action of the tutorial: its program counter, its call in progress and its local variables.
///
/// The call stack has at most two frames: the action (`caller`) and one remote call (`callee`). A variable
/// that is not yet set is 0. Some variables that can be 0 when set are therefore stored plus one.
struct TutorialThread: Hashable, Sendable, BitwiseCopyable {
  /// One level of the stack.
  struct Frame: Hashable, Sendable, BitwiseCopyable {
    /// The place in the program; 0 for no frame.
    var place: UInt8 = 0
    /// The number of the server whose code runs.
    var server: UInt8 = 0
    /// The remaining iterations of the current loop, as a bit set.
    var range: UInt8 = 0
    /// The loop variable plus one: `node` in an action, `i` in AppendEntries.
    var item: UInt8 = 0
  }

  /// The action; meaningless while `isRunning` is false.
  var action = TutorialAction.electionTimeout
  var caller = Frame()
  var callee = Frame()

  /// `candidate_term` of ElectionTimeout, `term` of SendHeartbeat.
  var term: UInt8 = 0
  /// `votes` or `success_count`.
  var count: UInt8 = 0
  /// `vote_granted` or `success`: 1 for False, 2 for True.
  var answer: UInt8 = 0
  var entry = TutorialEntry.none
  var newLogIndex: UInt8 = 0
  /// `prevLogIndex` plus one.
  var prevLogIndex: UInt8 = 0
  /// `prevLogTerm` plus one.
  var prevLogTerm: UInt8 = 0
  var entries = TutorialLog()

  /// The `term` argument of the call in progress.
  ///
  /// The call's entries are read from `entries`, which the caller does not change during the call.
  var argumentTerm: UInt8 = 0
  /// The length of a candidate's log, or `prevLogIndex`.
  var argumentIndex: UInt8 = 0
  /// The term of a candidate's last entry, or `prevLogTerm`.
  var argumentLogTerm: UInt8 = 0
  /// `leaderCommit`.
  var argumentCommit: UInt8 = 0
  /// `logIndex` of AppendEntries.
  var logIndex: UInt8 = 0

  /// The hash (`look`) of each server when the parallel loop was entered; all 0 outside such a loop.
  ///
  /// FizzBee distinguishes states by it, so only `TutorialExploration` uses it.
  var looksOnEntry = SIMD4<UInt64>()

  var isRunning: Bool { caller.place != 0 }
  var isInCall: Bool { callee.place != 0 }

  /// The server whose code runs now.
  var server: Int { Int(isInCall ? callee.server : caller.server) }
}

extension TutorialThread {
  /// Pops the callee's frame and clears its arguments and local variables.
  mutating func forgetCall() {
    callee = Frame()
    argumentTerm = 0
    argumentIndex = 0
    argumentLogTerm = 0
    argumentCommit = 0
    logIndex = 0
  }
}
