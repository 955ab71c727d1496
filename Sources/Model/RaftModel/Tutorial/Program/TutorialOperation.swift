/// A simple statement of the tutorial: what is assigned in one step.
///
/// The raw value is the statement as the tutorial prints it.
enum TutorialOperation: String, Sendable {
  // ElectionTimeout
  case becomeCandidate =
    "self.mode, self.currentTerm, self.votedFor = Mode.Candidate, self.currentTerm + 1, self.__id__"
  case rememberTerm = "candidate_term, votes = self.currentTerm, 1"
  /// In SubmitCommand, the counter is `success_count`.
  case countAnswer = "votes += 1"
  case becomeLeader = "self.mode = Mode.Leader"
  case resetNextIndex = "self.nextIndex[node.__id__] = len(self.log)"
  case resetMatchIndex = "self.matchIndex[node.__id__] = 0"

  // RequestVote
  case adoptTermAndVote = "self.currentTerm, self.mode, self.votedFor = term, Mode.Follower, candidateId"
  case voteAsFollower = "self.mode, self.votedFor = Mode.Follower, candidateId"
  case vote = "self.votedFor = candidateId"
  case clearVote = "self.votedFor = None"

  // RequestVote and AppendEntries
  case adoptTerm = "self.currentTerm = term"
  case becomeFollower = "self.mode = Mode.Follower"
  case adoptLeader = "self.leaderId = leaderId"

  // SendHeartbeat
  case readTerm = "term = self.currentTerm"
  case readPrevLogIndex = "prevLogIndex = self.nextIndex[node.__id__] - 1"
  case readPrevLogTerm = "prevLogTerm = self.log[prevLogIndex][0]"
  case readEntries = "entries = self.log[self.nextIndex[node.__id__]:]"

  // AppendEntries
  case advanceLogIndex = "logIndex = prevLogIndex + i + 1"
  case truncateLog = "self.log = self.log[:logIndex]"
  case appendReceivedEntry = "self.log.append(entries[i])"
  case followCommitIndex = "self.commitIndex = min(leaderCommit, len(self.log) - 1)"

  // SubmitCommand
  /// The same statement increments `nextCmd`, and sets `success_count` to 1 and `success` to False.
  case makeEntry = "entry, newLogIndex = (self.currentTerm, command), len(self.log)"
  case appendOwnEntry = "self.log.append(entry)"
  case readPrevLogTermAndEntries =
    "prevLogTerm, entries = self.log[prevLogIndex][0], self.log[prevLogIndex+1:]"
  case advanceNextIndex = "self.nextIndex[node.__id__] = newLogIndex + 1"
  case advanceMatchIndex = "self.matchIndex[node.__id__] = newLogIndex"
  case commitOwnEntry = "self.commitIndex = newLogIndex"
}
