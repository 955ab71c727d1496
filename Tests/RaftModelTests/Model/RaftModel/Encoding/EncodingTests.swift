import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftModel

/// An encoding determines its state, and is the same for states that differ only in server names.
@Suite struct EncodingTests {
  static func model(_ seed: UInt64) -> RaftModel {
    var options = ModelOptions()
    options.hasSnapshots = true
    options.hasReads = true
    options.hasLearners = seed % 2 == 0
    options.hasPreVote = seed % 3 == 0
    options.hasLeadershipTransfer = true
    options.membershipChange = [.none, .oneServer, .joint][Int(seed % 3)]
    options.appendsNoOperation = seed % 2 == 1
    options.appliesSeparately = seed % 5 == 0
    var bounds = Bounds()
    bounds.termMaximum = 6
    bounds.logLengthMaximum = 8
    bounds.messageMaximum = 8
    bounds.restartMaximum = 3
    bounds.duplicatesMessages = true
    return RaftModel(
      rules: Raft(options: options), bounds: bounds, serverCount: 3 + Int(seed % 3), memberCount: 3)
  }

  static func bytes(_ body: (inout StateBytes, inout EncodingScratch) -> Void) -> [UInt8] {
    var bytes = StateBytes()
    var scratch = EncodingScratch()
    body(&bytes, &scratch)
    return bytes.withBytes { Array($0) }
  }

  @Test(arguments: TestScale.sample(0..<6 as Range<UInt64>, quick: 3))
  func decodingRestoresTheState(seed: UInt64) {
    let model = Self.model(seed)
    var walk = RandomWalk(model, seed: seed)
    for step in walk.behavior(steps: 60).steps {
      let written = Self.bytes { step.after.encodeAsNamed(into: &$0, &$1) }
      let read = written.withUnsafeBufferPointer {
        var reader = StateReader($0)
        return model.decode(&reader)
      }
      #expect(Self.bytes { read.encodeAsNamed(into: &$0, &$1) } == written)
      for i in step.after.allServers {
        #expect(read[i].log == step.after[i].log)
        #expect(read[i].membership == step.after[i].membership)
        #expect(read[i].log.membershipIndex == step.after[i].log.membershipIndex)
        #expect(read[i].read == step.after[i].read)
      }
      for k in 0..<step.after.network.count { #expect(read.network.contains(step.after.network[k])) }
      #expect(read.history.lastCommitted == step.after.history.lastCommitted)
    }
  }

  /// The plain twin of the encoding: the least of the encodings under every permutation.
  @Test(arguments: TestScale.sample(0..<6 as Range<UInt64>))
  func renamedStatesHaveEqualBytes(seed: UInt64) {
    let model = Self.model(seed)
    var walk = RandomWalk(model, seed: seed)
    for step in walk.behavior(steps: 30).steps {
      let canonical = Self.bytes { step.after.encodeUpToRenaming(into: &$0, &$1) }
      for renaming in Self.renamings(count: step.after.serverCount) {
        let renamed = Self.bytes { bytes, _ in
          var scratch = StateBytes()
          step.after.encode(into: &bytes, renaming, scratch: &scratch)
        }
        let other = renamed.withUnsafeBufferPointer {
          var reader = StateReader($0)
          return model.decode(&reader)
        }
        #expect(Self.bytes { other.encodeUpToRenaming(into: &$0, &$1) } == canonical)
      }
    }
  }

  static func renamings(count: Int) -> [Renaming] {
    func permute(_ renaming: Renaming, from place: Int) -> [Renaming] {
      guard place < count else { return [renaming] }
      return (place..<count).flatMap { other in
        var next = renaming
        next.swapPlaces(place, other)
        return permute(next, from: place + 1)
      }
    }
    return permute(Renaming(), from: 0)
  }

  /// Packets are compared as bytes, so their size must be the sum of the sizes of their fields.
  @Test func packetsHaveNoPadding() {
    #expect(MemoryLayout<EntryList>.size == 4 + 4 * MemoryLayout<ServerLog.Entry>.size)
    #expect(MemoryLayout<Packet>.stride == 5 + 3 + 5 * 4 + MemoryLayout<EntryList>.size)
  }

  /// A writer does not check its capacity, and parts as long as these are not cached.
  @Test func theLargestStateFitsAWriter() {
    let term = Term(UInt64(UInt32.max))
    let index = LogIndex(1 << 30)
    let all = ServerSet(first: ServerSet.capacity)
    let position = LogPosition(term: term, index: index)
    let entry = ServerLog.Entry.membership(term: term, Membership(voters: all, outgoingVoters: all))
    var state = ClusterState(serverCount: ServerSet.capacity, membership: Membership(voters: all))
    for i in all {
      state[i].log = ServerLog(snapshot: .init(position: position, membership: Membership(voters: all)))
      while !state[i].log.isFull { state[i].log.append(entry) }
      state[i].currentTerm = term
      state[i].commitIndex = index
      state[i].machine = .max
      state[i].nextIndex = ServerTable(repeating: index)
      state[i].matchIndex = ServerTable(repeating: index)
    }
    var entries = EntryList()
    while entries.count < EntryList.capacity { entries.append(entry) }
    for k in 0..<Network.capacity {
      state.network.send(
        .appendEntriesRequest(
          from: n1, to: n2, term: term, prevLog: position, entries: entries, leaderCommit: index,
          round: UInt8(k)))
      state.history.recordCommitted(entry, at: state.history.lastCommitted.next, in: term)
    }
    let written = Self.bytes { state.encodeAsNamed(into: &$0, &$1) }
    #expect(written.count < StateWriter.capacity / 2)
    let read = written.withUnsafeBufferPointer {
      var reader = StateReader($0)
      return ClusterState(&reader, serverCount: ServerSet.capacity)
    }
    #expect(read[n7].log == state[n7].log && read[n7].currentTerm == term)
    #expect(Self.bytes { read.encodeAsNamed(into: &$0, &$1) } == written)
  }

  @Test func fingerprintsAreTheSameInEveryRun() {
    var bytes = StateBytes()
    for byte in 0..<19 { bytes.append(UInt8(byte)) }
    #expect(bytes.fingerprint == 3_820_508_906_988_095_290)
  }
}
