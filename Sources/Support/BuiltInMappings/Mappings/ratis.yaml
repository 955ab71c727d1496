mapping: ratis
title: Apache Ratis 1 to 3 in Ozone, IoTDB, Alluxio and others, lines of the server's classes in any layout
tested: publicLogs

lines:
  - text: "{time:date} {_} - {message}"
  - text: "{time:date} {_}RaftServer$Division: {message}"
  - text: "{time:date} {_}RaftServerImpl: {message}"
  - text: "{time:date} {_}ServerState: {message}"
  - text: "{time:date} {_}LeaderElection: {message}"
  - text: "{time:date} {_}JvmPauseMonitor: {message}"
  - text: "{time:date} {_}GrpcLogAppender: {message}"
  - text: "{time:date} {_}.RaftServer: {message}"
  - text: "{time:date} {_}.LifeCycle: {message}"
  - text: "{time:date} {_}.StateMachineUpdater: {message}"
  - text: "[{_}] {_:levels} {_} - {message}"

messages:
  - text: "{message}"

# A server that leaves a group deletes the group's data, and may rejoin under the same name.
dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  reusesIdentities: true

# Ratis 3 follows a member's ID with its address, and Ratis 2 with all its addresses and its priority.
members: ["[{voters}|{_:word},", "[{voters}|{_:word}]", "{voters}|{_:word},", "{voters}|{_:word}]"]

tables:
  levels: {TRACE: true, DEBUG: true, INFO: true, WARN: true, ERROR: true}

rules:
  # A new process logs each configuration of its log while it loads the log, before it starts.
  - line: "{server}: new RaftServerImpl for {group}:{_}"
    keep: {loads: 1}
  - line: "{server}@{group}: set configuration {_}"
    where: {$loads: $loads}
  - line:
      - "{server}@{group}: set configuration conf: {{index: {_:int}, cur=peers:{members}|listeners:[{_}], old=null}"
      - "{server}@{group}: set configuration {_:int}: peers:{members}|listeners:[{_}], old=null"
      - "{server}@{group}: set configuration {_:int}: {members}, old=null"
    event: configurationInUse

  # A server whose log has no configuration has an empty log; its next line shows its role and term.
  - line:
      - "{server}@{group}: start as a {$empty:word} conf=conf: {{index: -1, cur=peers:{members}|listeners:[{_}], old=null}"
      - "{server}@{group}: start as a {$empty:word} conf=-1: peers:{members}|listeners:[{_}], old=null"
    events:
      - event: start
        set: {currentTerm: 0}
      - event: configurationInUse
  - line:
      - "{server}@{group}: start as a {$empty:word} conf=-1: {_}"
      - "{server}@{group}: start as a {$empty:word} conf=conf: {{index: -1, {_}"
    event: start
    set: {currentTerm: 0}
  - line: "{server}@{group}: changes role from{_}null to {_:word} at term {currentTerm} for {_}"
    where: {$empty: $empty}
    event: observed
    forget: empty
  # Any other server also has no role before it starts, and has loaded its term by then.
  - line: "{server}@{group}: changes role from{_}null to {_:word} at term {currentTerm} for {_}"
    event: start
  - line:
      - "{server}@{group}: start as a {_:word} conf=conf: {{index: {_:int}, cur=peers:{members}|listeners:[{_}], old=null}"
      - "{server}@{group}: start as a {_:word} conf={_:int}: peers:{members}|listeners:[{_}], old=null"
    event: configurationInUse
    mayPrecedeStart: true
  - line: "{server}@{group}: shutdown"
    event: stop
  # A process that cannot load one of its groups or open its port starts none of them.
  - line: "{server}-RaftServerProxy has failed (STARTING -> EXCEPTION)"
    events:
      - event: start
      - event: troubleReported
        set: {trouble: panic}
      - event: crash
  # The server closes the group after this line.
  - line: "{server}@{group}-StateMachineUpdater caught a Throwable."
    event: troubleReported
    set: {trouble: panic}
  - line: "{server}@{group}: Succeed to remove RaftStorageDirectory {_}"
    event: troubleReported
    set: {trouble: groupDeleted}

  # Roles. A candidate first requests pre-votes, unless they are disabled. A follower usually logs before its term changes.
  - line: "{server}@{group}: changes role from{_} to LEADER at term {currentTerm} for {_}"
    event: roleChanged
    set: {role: leader}
  - line: "{server}@{group}: changes role from{_} to CANDIDATE at term {currentTerm} for {_}"
    event: observed
  - line: "{server}@{group}-LeaderElection{_:int} PRE_VOTE round {_:int}: submit vote requests at term {currentTerm} for {_}"
    event: roleChanged
    set: {role: preCandidate}
  - line: "{server}@{group}: changes role from{_} to FOLLOWER at term {before.currentTerm} for {_}"
    event: roleChanged
    set: {role: follower}
  - line: "{server}@{group}: change Leader from {_:word} to null at term {currentTerm} for {_}"
    event: observed
    set: {after.leader: none}
  - line: "{server}@{group}: change Leader from {_:word} to {leader} at term {currentTerm} for {_}"
    event: leaderObserved

  # Votes. A voter logs its response after its vote is durable.
  - line:
      - "{server}@{group} replies to ELECTION vote request: {$vote:word}<-{_:word}#{_:int}:OK-t{$term}-{_}. Peer's state: {_}"
      - "{server}@{group} replies to ELECTION vote request: {$vote:word}<-{_:word}#{_:int}:OK-t{$term}. Peer's state: {_}"
    events:
      - event: voteGranted
        set: {candidate: $vote, term: $term}
      - event: persisted
        set: {termAndVote: true, currentTerm: $term, after.votedFor: $vote}
  - line:
      - "{server}@{group} replies to ELECTION vote request: {candidate}<-{_:word}#{_:int}:FAIL-t{currentTerm}-{_}. Peer's state: {_}"
      - "{server}@{group} replies to ELECTION vote request: {candidate}<-{_:word}#{_:int}:FAIL-t{currentTerm}. Peer's state: {_}"
    event: voteRefused
  - line:
      - "{server}@{group} replies to PRE_VOTE vote request: {candidate}<-{_:word}#{_:int}:OK-t{currentTerm}-{_}. Peer's state: {_}"
      - "{server}@{group} replies to PRE_VOTE vote request: {candidate}<-{_:word}#{_:int}:OK-t{currentTerm}. Peer's state: {_}"
    event: preVoteGranted
  - line:
      - "{server}@{group} replies to PRE_VOTE vote request: {candidate}<-{_:word}#{_:int}:FAIL-t{currentTerm}-{_}. Peer's state: {_}"
      - "{server}@{group} replies to PRE_VOTE vote request: {candidate}<-{_:word}#{_:int}:FAIL-t{currentTerm}. Peer's state: {_}"
    event: preVoteRefused
  # A server that requests votes has voted for itself.
  - line:
      - "{server}@{group}-LeaderElection{_:int} ELECTION round {_:int}: submit vote requests at term {$term} for {_}"
      - "{server}@{group}-LeaderElection{_:int}: begin an election at term {$term} for {_}"
    events:
      - event: roleChanged
        set: {role: candidate, currentTerm: $term}
      - event: voteGranted
        set: {candidate: $server, term: $term}
  - line: "{server}@{group}: receive requestVote(ELECTION, {message.from}, {_:word}, {message.term}, {_}"
    event: messageReceived
    set: {message.type: RequestVoteRequest}
  - line: "{server}@{group}: receive requestVote(PRE_VOTE, {message.from}, {_}"
    event: messageReceived
    set: {message.type: PreVoteRequest}

  # Ratis itself detects two leaders in one term. A leader that transfers leadership is logged with the term of its last entry,
  # which may be older than its current term.
  - line: "{_:word}@{_:word}: Failed to recognize {_:word} as leader for startLeaderElection since {_}"
  - line: "{server}@{group}: Failed to recognize {message.from} as leader for {_:word} since current leader is {after.leader} (peerTerm = currentTerm = {$term})"
    event: messageReceived
    set: {message.type: AppendEntriesRequest, message.term: $term, currentTerm: $term}
  - line: "{server}@{group}: Failed to recognize {message.from} as leader for {_:word} since peerTerm = {message.term} < currentTerm = {_:int}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}

  # Diagnostics. A leader that steps down lists each follower on its own line, including those that respond.
  - line: "{server}@{group}-LeaderState{_}: Lost leadership on term: {currentTerm}. {_}"
    event: observed
    set: {after.role: leader}
  # Any other failure of an append is an error that the follower returned.
  - line:
      - "{server}@{group}->{peer}-AppendLogResponseHandler: Failed appendEntries{_}StatusRuntimeException: UNAVAILABLE: {detail}"
      - "{server}@{group}->{peer}-GrpcLogAppender: Timed out {_}appendEntries, {_}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "Follower {server}@{group}->{detail}"
    event: troubleReported
    set: {trouble: quorumLost}
  - line:
      - "{server}@{group}-LeaderElection{_:int} {_:word} round {_:int}: result NOT_IN_CONF{_}"
      - "{server}@{group}-LeaderState{_} is not included in the new configuration {_}"
    event: troubleReported
    set: {trouble: notVoter}
  - line:
      - "JvmPauseMonitor-{server}: Detected pause in JVM or host machine approximately {duration} {_}"
    event: troubleReported
    set: {trouble: stalled}
  - line:
      - "{server}@{group}: Failed to notify StateMachine to InstallSnapshot. Exception: {detail}"
      - "{server}@{group}: InstallSnapshot notification result: SNAPSHOT_UNAVAILABLE"
    event: troubleReported
    set: {trouble: catchUpFailed}

  # Known lines without events.
  - line:
      - "{_:word}@{_:word}: start as a {_}"
      - "{_:word}@{_:word}: Received notification to install snapshot at index {_}"
      - "{_:word}@{_:word}: receive installSnapshot: {_}"
      - "{_:word}@{_:word}: set configuration {_}"
      - "{_:word}@{_:word}-LeaderElection{_}"
