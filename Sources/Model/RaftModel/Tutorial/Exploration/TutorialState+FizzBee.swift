/// FizzBee's definition of equal states.
extension TutorialState {
  /// A key that is equal for states that FizzBee treats as the same.
  ///
  /// It covers the thread that ran last, all threads in any order, the servers and the global variables. It
  /// omits the arguments of calls and the counts of started actions.
  var fizzBeeKey: [UInt8] {
    var threads: [[UInt64]] = []
    for slot in 0..<Self.threadMaximum where self.threads[slot].isRunning {
      threads.append(self.threads[slot].fizzBeeWords)
    }
    var words = self.threads[Int(current)].isRunning ? self.threads[Int(current)].fizzBeeWords : [0]
    for thread in threads.sorted(by: { $0.lexicographicallyPrecedes($1) }) { words += thread }
    for server in 0..<Self.serverCount {
      words += [servers[server].words.0, servers[server].words.1, servers[server].log.bits]
    }
    words += [UInt64(nextCommand), history.entries.bits]
    return words.withUnsafeBytes { [UInt8]($0) }
  }

  /// The servers that wait for an answer of another one.
  var waitingServers: [Int] { (0..<Self.serverCount).filter { isWaiting($0) } }
}

extension TutorialThread {
  /// The thread's part of the key, with the hashes that the remaining servers had when its loop began.
  fileprivate var fizzBeeWords: [UInt64] {
    let words = wordsWithoutArguments
    var result = [words.0, words.1, words.2]
    for server in 0..<TutorialState.serverCount where caller.range & 1 << UInt8(server) != 0 {
      result.append(looksOnEntry[server])
    }
    return result
  }
}
