mapping: kudu
title: Apache Kudu and YugabyteDB, log of a master or tablet server; each tablet is a group
tested: source

lines:
  - text: "{_:levels}{time:date} {_}] T {group} P {server}: {message}"
  - text: "{_:levels}{time:date} {_}] T {group} P {server} {message}"

messages:
  - text: "T {group} P {server}: {message}"
  - text: "T {group} P {server} {message}"

# The term in brackets is the term before the logged step. Only lines that are written while it cannot change are read.
dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # The masters' tablet has the same name in every cluster, but each cluster gives its servers new IDs.
  mixesClusters: true

tables:
  levels: {I: true, W: true, E: true, F: true}

rules:
  # A replica starts with its process or when its tablet is copied here; the line shows its persisted term.
  - line: "[term {currentTerm} {_:word}]: Replica starting. Triggering {_}"
    event: start
  - line: "[term {currentTerm} {_:word}]: Raft consensus is shut down!"
    event: stop

  # Roles.
  - line: "[term {currentTerm} LEADER]: Becoming Leader. State: {_}"
    event: roleChanged
    set: {role: leader}
  - line: "[term {before.currentTerm} {_:word}]: Becoming Follower/Learner. State: {_}"
    event: roleChanged
    set: {role: follower}
  - line:
      - "[term {before.currentTerm} {_:word}]: Starting pre-election ({_}"
      - "[term {before.currentTerm} {_:word}]: Triggering leader pre-election, mode={_}"
      - "[term {before.currentTerm} {_:word}]: Fail of leader {_:word} detected. Triggering leader pre-election, mode={_}"
    event: roleChanged
    set: {role: preCandidate}
  - line:
      - "[term {before.currentTerm} {_:word}]: Starting leader election ({_}"
      - "[term {before.currentTerm} {_:word}]: Starting forced leader election ({_}"
      - "[term {before.currentTerm} {_:word}]: Triggering leader election, mode={_}"
      - "[term {before.currentTerm} {_:word}]: Fail of leader {_:word} detected. Triggering leader election, mode={_}"
    event: campaignStarted
  # Kudu has persisted its vote for itself at this point; YugabyteDB has not.
  - line:
      - "[term {currentTerm} {_:word}]: Starting leader election with config:{_}"
      - "[term {currentTerm} {_:word}]: Starting forced leader election with config:{_}"
      - "[term {currentTerm} {_:word}]: Starting election with config:{_}"
    event: roleChanged
    set: {role: candidate}
  - line:
      - "[term {before.currentTerm} {_:word}]: Advancing to term {_:int}"
      - "[term {before.currentTerm} {_:word}]: Stepping down as leader of term {_:int}"
    event: observed

  # The server aborts when it sees two leaders in one term.
  - line: "[term {currentTerm} {_:word}]: Unexpected new leader in same term! Existing leader UUID: {$old:word}, new leader UUID: {$new:word}"
    events:
      - event: leaderObserved
        set: {leader: $old}
      - event: leaderObserved
        set: {leader: $new}
      - event: troubleReported
        set: {trouble: panic}

  # Votes. A vote is durable when it is logged. YugabyteDB has an extra space.
  - line:
      - "[term {currentTerm} {_:word}]: Leader election vote request: Granting yes vote for candidate {$vote:word} in term {term}."
      - "[term {currentTerm} {_:word}]:  Leader election vote request: Granting yes vote for candidate {$vote:word} in term {term}."
    events:
      - event: voteGranted
        set: {candidate: $vote}
      - event: persisted
        set: {termAndVote: true, after.votedFor: $vote}
  - line:
      - "[term {before.currentTerm} {_:word}]: Pre-election. Granting vote for candidate {candidate} in term {_:int}"
      - "[term {before.currentTerm} {_:word}]: Leader pre-election vote request: Granting yes vote for candidate {candidate} in term {_:int}."
      - "[term {before.currentTerm} {_:word}]:  Leader pre-election vote request: Granting yes vote for candidate {candidate} in term {_:int}."
    event: preVoteGranted
  - line:
      - "[term {currentTerm} {_:word}]:{_}Leader election vote request: Already granted yes vote for candidate {after.votedFor} in term {_:int}. {_}"
    event: observed
  - line: "[term {currentTerm} {_:word}]:{_}Leader election vote request: Denying vote to candidate {candidate} in current term {term}: Already voted for candidate {after.votedFor} in this term."
    event: voteRefused
  - line: "[term {currentTerm} {_:word}]:{_}Leader election vote request: Denying vote to candidate {candidate} for earlier term {term}. {_}"
    event: voteRefused
  - line: "[term {currentTerm} {_:word}]:{_}Leader election vote request: Denying vote to candidate {candidate} for term {term} because replica has last-logged OpId of term: {after.lastLogTerm} index: {after.lastLogIndex}, which is greater than that of the candidate, which has last-logged OpId of term: {lastLogTerm} index: {lastLogIndex}."
    event: voteRefused
  - line: "[term {_:int} {_:word}]:{_}Leader election vote request: Denying vote to candidate {$asker:word} for term {$asked} because {_}a valid leader to be alive{_}"
    events:
      - event: voteRefused
        set: {candidate: $asker, term: $asked}
      - event: troubleReported
        set: {trouble: requestIgnored, peer: $asker}
  - line: "[term {_:int} {_:word}]:{_}Leader pre-election vote request: Denying vote to candidate {$asker:word} for term {_:int} because {_}a valid leader to be alive{_}"
    events:
      - event: preVoteRefused
        set: {candidate: $asker}
      - event: troubleReported
        set: {trouble: requestIgnored, peer: $asker}
  - line: "[term {_:int} {_:word}]:{_}Leader election vote request: Denying vote to candidate {candidate} for term {term} because {_}"
    event: voteRefused
  - line: "[term {_:int} {_:word}]:{_}Leader pre-election vote request: Denying vote to candidate {candidate} {_}"
    event: preVoteRefused
  # Kudu lists the one, three or five voters that elected a leader, including the leader itself.
  - line: "[CANDIDATE]: Term {message.term} election: Election decided. Result: candidate won. Election summary: {_} yes voters: {$first:word}, {$second:word}, {$third:word}; no voters: {_}"
    events:
      - event: messageReceived
        set: {message.type: RequestVoteResponse, message.voteGranted: true, message.from: $first}
      - event: messageReceived
        set: {message.type: RequestVoteResponse, message.voteGranted: true, message.from: $second}
      - event: messageReceived
        set: {message.type: RequestVoteResponse, message.voteGranted: true, message.from: $third}
  - line: "[CANDIDATE]: Term {message.term} election: Election decided. Result: candidate won. Election summary: {_} yes voters: {$first:word}, {$second:word}; no voters: {_}"
    events:
      - event: messageReceived
        set: {message.type: RequestVoteResponse, message.voteGranted: true, message.from: $first}
      - event: messageReceived
        set: {message.type: RequestVoteResponse, message.voteGranted: true, message.from: $second}
  - line: "[CANDIDATE]: Term {message.term} election: Election decided. Result: candidate won. Election summary: {_} yes voters: {$first:word}; no voters: {_}"
    events:
      - event: messageReceived
        set: {message.type: RequestVoteResponse, message.voteGranted: true, message.from: $first}

  # Vote requests and responses. Newer Kudu versions add the address after a peer. A voter that refuses may be in another term.
  - line: "[CANDIDATE]: Term {message.term} election: Requesting vote from peer {message.to}"
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: "[CANDIDATE]: Term {_:int} pre-election: Requesting vote from peer {message.to}"
    event: messageSent
    set: {message.type: PreVoteRequest}
  - line:
      - "[CANDIDATE]: Term {message.term} election: Vote granted by peer {message.from}"
      - "[CANDIDATE]: Term {message.term} election: Vote granted by peer {message.from} ({_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line:
      - "[CANDIDATE]: Term {_:int} election: Vote denied by peer {message.from}. Message: {_}"
      - "[CANDIDATE]: Term {_:int} election: Vote denied by peer {message.from} {_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  - line:
      - "[CANDIDATE]: Term {_:int} pre-election: Vote granted by peer {message.from}"
      - "[CANDIDATE]: Term {_:int} pre-election: Vote granted by peer {message.from} ({_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line:
      - "[CANDIDATE]: Term {_:int} pre-election: Vote denied by peer {message.from}. Message: {_}"
      - "[CANDIDATE]: Term {_:int} pre-election: Vote denied by peer {message.from} {_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line:
      - "[CANDIDATE]: Term {_:int} {_:word}: RPC error from VoteRequest() call to peer {peer}: {detail}"
      - "[CANDIDATE]: Term {_:int} {_:word}: RPC error from VoteRequest() call to peer {peer} ({_}): {detail}"
      - "-> Peer {peer} ({_}): Couldn't send request{_}Status: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}

  # YugabyteDB's view of the leader.
  - line: 'Updating active role from {_:word} to {_:word}. Consensus state: current_term: {currentTerm} leader_uuid: ""{_}'
    event: observed
  - line: 'Updating active role from {_:word} to {_:word}. Consensus state: current_term: {currentTerm} leader_uuid: "{leader}"{_}'
    event: leaderObserved

  # Known lines without events.
  - line:
      - "[{_:word}]: Queue going to {_:word} mode. State: {_}"
      - "[CANDIDATE]: Term {_:int} {_}"
      - "[term {_:int} {_:word}]: {_}"
