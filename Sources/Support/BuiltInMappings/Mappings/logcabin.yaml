mapping: logcabin
title: LogCabin 1, server log
tested: source

lines:
  # Only for this function does the message include the thread, because the main thread logs the recovered state.
  - text: "{time:date} {_:word} in printElectionState() {_:word}[{server}:{message}"
  - text: "{time:date} {_:word} in {_:word}() {_:word}[{server}:Peer({peer})]: {message}"
  - text: "{time:date} Server/{_:word} in {_:word}() {_:word}[{server}:{_:text}]: {message}"
  - text: "{time:date} Storage/{_:word} in {_:word}() {_:word}[{server}:{_:text}]: {message}"
  # The C library's assertion failures.
  - text: "LogCabin: {_}: Assertion `{message}"

messages:
  - text: "printElectionState() {_:word}[{server}:{message}"
  - text: "{_:word}[{server}:Peer({peer})]: {message}"
  - text: "{_:word}[{server}:{_:text}]: {message}"

# A follower or leader logs its state after its term and vote are durable; a candidate logs it before.
dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

rules:
  # Starts and stops. The main thread logs the state that it read from disk.
  - line: "evloop]: server={_:int}, term={currentTerm}, state=FOLLOWER,{_}leader={_}, vote={votedFor:word?}"
    event: start
  - line: "Completed disk writes"
    event: stop

  # Roles.
  - line: "{_}]: server={_:int}, term={currentTerm}, state=FOLLOWER,{_}leader={after.leader:word?}, vote={votedFor:word?}"
    events:
      - event: roleChanged
        set: {role: follower}
      - event: persisted
        set: {termAndVote: true}
  - line: "{_}]: server={_:int}, term={currentTerm}, state=CANDIDATE,{_}leader={_}, vote={votedFor:word?}"
    event: roleChanged
    set: {role: candidate}
  - line: "{_}]: server={_:int}, term={currentTerm}, state=LEADER,{_}leader={_}, vote={votedFor:word?}"
    events:
      - event: roleChanged
        set: {role: leader}
      - event: persisted
        set: {termAndVote: true}
  - line:
      - "Running for election in term {$next}"
      - "Running for election in term {$next} ({_}"
    event: campaignStarted
    set: {before.currentTerm: $next-1}
  # The new leader voted for itself, and its log has ended just before the no-op since it requested votes.
  - line: "Now leader for term {term} (appending no-op at index {$noop})"
    event: voteGranted
    set: {candidate: $server, lastLogIndex: $noop-1}
  - line: "Now leader for term {currentTerm}"
    event: roleChanged
    set: {role: leader}
  - line: "No broadcast for a timeout, stepping down from leader of term {before.currentTerm} (converting to follower in term {_:int})"
    event: observed
    set: {before.role: leader}

  # Votes.
  - line: "Voting for {candidate} in term {term}"
    event: voteGranted
  - line: "Rejecting RequestVote for term {term} from server {candidate}, since this server (which is in term {before.currentTerm}) recently heard from a leader ({before.leader:word?}). {_}"
    event: voteRefused
  - line: "Got vote from server {message.from} for term {message.term}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  # The term is the candidate's; the voter may be in an earlier one.
  - line: "Vote denied by server {message.from} for term {currentTerm}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}

  # Terms in messages.
  - line: "Received RequestVote request from server {message.from} in term {message.term} (this server's term was {before.currentTerm})"
    event: messageReceived
    set: {message.type: RequestVoteRequest}
  - line: "Received AppendEntries request from server {message.from} in term {message.term} (this server's term was {before.currentTerm})"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
  - line: "Received RequestVote response from server {message.from} in term {message.term} (this server's term was {before.currentTerm})"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  - line: "Received AppendEntries response from server {message.from} in term {message.term} (this server's term was {before.currentTerm})"
    event: messageReceived
    set: {message.type: AppendEntriesResponse, message.success: false}
  - line: "Received InstallSnapshot response from server {message.from} in term {message.term} (this server's term was {before.currentTerm})"
    event: messageReceived
    set: {message.type: InstallSnapshotResponse}
  - line: "Received InstallSnapshot request from server {_:int} in term {_:int} (this server's term was {before.currentTerm})"
    event: observed
  - line: "All hail leader {leader} for term {currentTerm}"
    event: leaderObserved

  # The log. Commit indexes (level VERBOSE) are not used, because a restart resets them and only two lines show a restart.
  - line: "The log contains indexes {_:int} through {after.lastLogIndex} (inclusive)"
    event: observed
    mayPrecedeStart: true
  - line: "Truncating {_:int} entries after {$kept} from the log"
    event: logTruncated
    set: {index: $kept+1}
  - line: "Completed snapshot through log index {index} (inclusive)"
    event: snapshotTaken
  - line: "Reading snapshot which covers log entries 1 through {after.snapshotIndex} (inclusive)"
    event: observed
    mayPrecedeStart: true

  # Diagnostics.
  - line: ["{_} Exiting...", "{detail:text}' failed."]
    event: troubleReported
    set: {trouble: panic}
  - line:
      - "Writing metadata file took longer than expected ({duration:milliseconds} ms for {_}"
      - "Executing filesystem operations took longer than expected ({duration:milliseconds} ms for {_}"
    event: troubleReported
    set: {trouble: slowDisk}
  - line:
      - "Writing metadata file took longer than expected ({duration:seconds} s for {_}"
      - "Executing filesystem operations took longer than expected ({duration:seconds} s for {_}"
    event: troubleReported
    set: {trouble: slowDisk}
  - line:
      - "RPC to server failed: {_}"
      - "Last {_:int} RPCs to server failed. This failure: {_}"
    event: troubleReported
    set: {trouble: peerUnreachable}

  # Known lines without events. A configuration's members are on its continuation lines.
  - line:
      - "New commitIndex: {_:int}"
      - "My server ID is {_:int}"
      - "Activating configuration {_:int}:"
      - "Writing new storage metadata (version {_:int}) to {_}"
