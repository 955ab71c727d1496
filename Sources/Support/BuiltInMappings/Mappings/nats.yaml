mapping: nats
title: NATS JetStream, nats-server 2.2 to 2.15, preferably with -D (one file holds many groups)
tested: live
programs: [nats]

lines:
  # `$level` is set to "BG" for a group that has debug (-D) lines.
  - text: "[{life:int}] {time:date} [D{$level:word}] RAFT [{server} - {group}] {message}"
  - text: "[{life:int}] {time:date} [{_:word}] RAFT [{server} - {group}] {message}"
  # With `logtime: false`, with or without the process ID, and in syslog.
  - text: "[{life:int}] [{_:word}] RAFT [{server} - {group}] {message}"
  - text: "[{_:word}] RAFT [{server} - {group}] {message}"
  - text: "RAFT [{server} - {group}] {message}"
  # Diagnostics of the whole process.
  - text: "[{_:int}] {time:date} [{_:word}] {_} - Readloop processing time: {message:line}"
  - text: "[{_:int}] {time:date} [{_:word}] Internal subscription on {_} took too long: {message:line}"
  - text: "[{_:int}] {time:date} [{_:word}] Catchup for stream {message:line}"
  - text: "[{_:int}] {time:date} [ERR] Error trying to connect to route {message}"
  - text: "[{_:int}] {time:date} [INF] {_:word} - rid:{_:int} - Router connection closed: {message:line}"
  - text: "[{_:int}] {time:date} [INF] Listening for route {message}"
  - text: "[{_:int}] {time:date} [INF] Initiating Shutdown{message:line}"
  - text: "[{_:int}] {time:date} [INF] Server {message}"
  # The Go runtime's panic messages.
  - text: "panic: {message:line}"
  - text: "fatal error: {message:line}"
  - text: "[{_:int}] {time:date} [FTL] {message:line}"
  # The startup banner.
  - text: "[{_:int}] {time:date} [{_:word}]   {message}"
  # JetStream's own lines, the only ones that show leaders without -D.
  - text: "[{_:int}] {time:date} [{_:word}] JetStream {message}"
  - text: "[{_:int}] {time:date} [{_:word}] Self is new JetStream {message}"
  - text: "[{_:int}] {time:date} [{_:word}] Healthcheck failed: \"JetStream {message}"
  - text: "[{_:int}] [{_:word}] JetStream {message}"
  - text: "[{_:int}] [{_:word}] Self is new JetStream {message}"
  - text: "[{_:word}] JetStream {message}"
  - text: "[{_:word}] Self is new JetStream {message}"
  # Other lines that identify a NATS log.
  - text: "[{_:int}] {time:date} [{_:word}] Starting nats-server{message}"
  - text: "[{_:int}] {time:date} [DBG] Starting {message}"

messages:
  - text: "RAFT [{server} - {group}] {message}"
  - text: "Self is new JetStream {message}"
  - text: "JetStream {message}"

servers:
  file: one

habits:
  logsShutdowns: true
  logsReconnections: true

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # A member that was removed, or whose store was deleted, rejoins under its old name with an empty store.
  reusesIdentities: true
  # `_meta_` is a group of every cluster.
  mixesClusters: true

rules:
  # The server's configured name, and its hash, which all Raft lines use.
  - line: "Name:     {server.alias}"
    events:
      - event: start
      - event: serverNamed
    ownerFollows: true
  - line: "Node:     {server}"
  # The address that peers connect to, unless it is a wildcard address.
  - line: ["connections on 0.0.0.0:{_:int}", "connections on [::]:{_:int}", "connections on :{_:int}"]
  - line: "connections on {server.alias}"
  # The start and the end of the process apply to all its groups.
  - line: "[{_:int}] {_:date} [INF] Initiating Shutdown..."
    event: troubleReported
    set: {trouble: stopRequested}
  - line: "Exiting.."
    event: stop
  - line: "being DISABLED, our server was removed from the cluster"
    event: troubleReported
    set: {trouble: memberRemoved}
  # The process then stops all its groups, and keeps running.
  - line: ["out of resources, will be DISABLED", "out of {_:word} resources, will be DISABLED"]
    event: troubleReported
    set: {trouble: diskFailed}
  # Each process logs whether it found cluster metadata, before the meta group starts.
  - line: "cluster bootstrapping"
    group: _meta_
    event: start
    set: {after.lastLogIndex: 0, after.snapshotIndex: 0}
  - line: "cluster recovering state"
    group: _meta_
    event: start

  # Leaders, without a term. With -D, the groups' own lines show them earlier and more precisely, but use other names for streams
  # and consumers.
  - line: ["stream monitor for '{group.alias:text}' [{group}]", "consumer monitor for '{group.alias:text}' [{group}]"]
  - line:
      - "cluster metadata leader"
      - "cluster new metadata leader"
      - "cluster new metadata leader: {_}"
      - "cluster new remote metadata leader"
      - "cluster no metadata leader"
      - "has not established contact with a meta leader"
    group: _meta_
    where: {$level: BG}
  - line: ["cluster new stream leader for '{group:text}'", "cluster new consumer leader for '{group:text}'"]
    where: {$level: BG}
  # Up to 2.6 only the leader prints such a line, without a name.
  - line: ["cluster metadata leader", "cluster new metadata leader"]
    group: _meta_
    event: roleChanged
    set: {role: leader}
  - line: ["cluster new metadata leader: {leader:word}/{_}", "cluster new metadata leader: {leader:word}"]
    group: _meta_
    event: leaderObserved
  # The new leader's name is unknown.
  - line: "cluster new remote metadata leader"
    group: _meta_
    event: roleChanged
    set: {role: follower}
  # The second message also appears at startup, before the first leader.
  - line: ["cluster no metadata leader", "has not established contact with a meta leader"]
    group: _meta_
    event: observed
    set: {after.leader: none}
  # Only the new leader logs this.
  - line: ["cluster new stream leader for '{group:text}'", "cluster new consumer leader for '{group:text}'"]
    event: roleChanged
    set: {role: leader}

  # A new leader's line has no term, so it is taken from the last response that granted a vote, if that has the field "empty".
  # Responses without the field may show the voter's previous term (2.9), and the request's term is used instead. Any other line
  # in between makes the term unknown.
  - line: "Received a voteResponse &{{term:{$campaign} peer:{message.from} granted:true empty:{_:word}}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true, message.term: $campaign}
  - line: "Received a voteResponse &{{term:{$old} peer:{message.from} granted:true}"
    where: {$old: "< $campaign"}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
    keep: {tellsOld: 1}
  # These may answer a later request, whose line is missing.
  - line: "Received a voteResponse &{{term:{$old} peer:{message.from} granted:true}"
    where: {$old: "> $campaign"}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
    forget: [campaign]
  - line: "Received a voteResponse &{{term:{_:int} peer:{message.from} granted:true}"
    where: {$tellsOld: 1}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
    forget: [campaign]
  - line: "Received a voteResponse &{{term:{_:int} peer:{message.from} granted:true}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "Received a voteResponse &{{term:{_:int} peer:{message.from} granted:false{_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
    forget: [campaign]
  # Older servers reuse stream and consumer names for new groups, whose terms restart. Only the meta group is always the same.
  - line: "Sending out voteRequest {{term:{$campaign} lastTerm:{lastLogTerm} lastIndex:{lastLogIndex} candidate:{candidate} reply:{_}"
    where: {group: _meta_}
    event: voteGranted
    set: {term: $campaign}
    keep: {voted: $campaign}
  - line: "Sending out voteRequest {{term:{message.term} lastTerm:{message.lastLogTerm} lastIndex:{message.lastLogIndex} candidate:{message.from} reply:{_}"
    events:
      - event: roleChanged
        set: {role: candidate}
      - event: messageSent
        set: {message.type: RequestVoteRequest}
    forget: [campaign]
  - line: "Switching to leader"
    event: roleChanged
    set: {role: leader, currentTerm: $campaign}
    forget: [campaign]
  - line: "Received a voteRequest &{{term:{$asked} lastTerm:{message.lastLogTerm} lastIndex:{message.lastLogIndex} candidate:{$asker:word} reply:{$inbox:word}}"
    event: messageReceived
    set: {message.type: RequestVoteRequest, message.term: $asked, message.from: $asker}
    alwaysLogs: [voteRequest]
    forget: [campaign]
  # A response goes to the inbox that the request names, but a candidate uses one inbox for all requests, and a later request's
  # line may be missing, so the terms must agree too. In older versions, the response has the voter's previous term, and only a
  # lower term proves that it answers this request.
  - line: 'Sending a voteResponse &{{term:{=asked} peer:{_:word} granted:true empty:{_:word}} -> "{=inbox:word}"'
    event: voteGranted
    set: {candidate: $asker, term: $asked}
    forget: [campaign]
  - line: 'Sending a voteResponse &{{term:{$old} peer:{_:word} granted:true} -> "{=inbox:word}"'
    where: {group: _meta_, $old: "< $asked"}
    event: voteGranted
    set: {candidate: $asker, term: $asked}
    keep: {voted: $asked, tellsOld: 1}
    forget: [campaign]
  - line: 'Sending a voteResponse &{{term:{=asked} peer:{_:word} granted:true} -> "{=inbox:word}"'
    where: {$voted: $asked}
    event: troubleReported
    set: {trouble: secondVote, peer: $asker}
    forget: [campaign]

  # Each group of a process starts separately.
  - line:
      - "Started"
      - "Started (cluster size {_:int}, quorum {_:int})"
    event: start
    # Only -D prints this line, and with it every election that the server starts or wins.
    alwaysLogs: &roles [becomeCandidate, becomeLeader]
  # Up to 2.12 a stream or a consumer that is scaled to one replica and back may get a new group under the old name.
  - line: "Deleted"
    where: {group: "*-R*"}
    events:
      - event: troubleReported
        set: {trouble: groupDeleted}
      - event: stop
    forget: [campaign]
  - line: ["Shutdown", "Deleted"]
    event: stop
    forget: [campaign]

  - line: 'Selected "{message.to}" for new leader, stepping down due to leadership transfer'
    event: messageSent
    set: {message.type: TimeoutNow}
    forget: [campaign]

  # Roles. "Starting campaign" only sets the election timer, which a leader's entries may reset.
  - line: "Starting transfer campaign"
    event: campaignStarted
    forget: [campaign]
  - line: "Switching to candidate"
    event: roleChanged
    set: {role: candidate}
    forget: [campaign]
  - line: "Switching to follower"
    event: roleChanged
    set: {role: follower}
    alwaysLogs: *roles
    forget: [campaign]

  # Observed leaders. Only the line about a stale term has a term, that of the leader it names.
  - line: "AppendEntry updating leader to \"{leader:text}\""
    event: leaderObserved
    forget: [campaign]
  - line: "Rejected AppendEntry from a leader ({message.from:text}) with term {message.term} which is less than ours"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
    forget: [campaign]

  # The log. The index is that of the last entry that is kept.
  - line: "Truncating and repairing WAL to Term {_:int} Index {$kept}"
    event: logTruncated
    set: {index: $kept+1}
    forget: [campaign]
  # From 2.11.7 on. An in-memory group ("S-R3M-…") may lose its log by design and restart its indexes.
  - line: "Installing snapshot of {_:int} bytes [{term}:{index}]"
    where: {group: "*F-*"}
    event: snapshotTaken
    forget: [campaign]
  - line: "Installing snapshot of {_:int} bytes [{term}:{index}]"
    where: {group: _meta_}
    event: snapshotTaken
    forget: [campaign]
  - line: "Installing snapshot of {_:int} bytes [{_:int}:{index}]"
    event: snapshotTaken
    forget: [campaign]

  # A follower whose commit index is beyond the leader's request, and a server whose applied index lags.
  - line: "AppendEntry pindex {_:int} below commit {commitIndex}, marking success"
    where: {group: _meta_}
    needsLife: true
    event: observed
    forget: [campaign]
  - line:
      - "Falling behind in health check, commit {$commit} != applied {$applied}"
      - "Quorum paused, falling behind: commit {$commit} != applied {$applied}, {_}"
      - "Leader falling behind, stepping down: pindex {_:int}, commit {$commit}, applied {$applied}, {_}"
    where: {group: _meta_}
    needsLife: true
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastApplied: $applied}
      - event: troubleReported
        set: {trouble: applyBehind, index: $commit, count: $commit-$applied}
    forget: [campaign]
  - line:
      - "Falling behind in health check, commit {$commit} != applied {$applied}"
      - "Quorum paused, falling behind: commit {$commit} != applied {$applied}, {_}"
      - "Leader falling behind, stepping down: pindex {_:int}, commit {$commit}, applied {$applied}, {_}"
    event: troubleReported
    set: {trouble: applyBehind, index: $commit, count: $commit-$applied}
    forget: [campaign]

  # Diagnostics.
  - line: ["panic: {detail}", "fatal error: {detail}", "[{_:int}] {_:date} [FTL] {detail}"]
    event: troubleReported
    set: {trouble: panic}
  - line:
      - "[{_:int}] {_:date} [{_:word}] {_} - Readloop processing time: {duration}"
      - "[{_:int}] {_:date} [{_:word}] Internal subscription on {_} took too long: {duration}"
    event: troubleReported
    set: {trouble: stalled}
  # A closed route names its peer only by the host, because the port may be that of an outgoing connection.
  - line:
      - "(attempt {_:int}): dial tcp {peer:text}: {detail}"
      - "[{_:int}] {_:date} [INF] {peer:text}:{_:int} - rid:{_:int} - Router connection closed: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "[{_:int}] {_:date} [{_:word}] Catchup for stream {_} stalled"
    event: troubleReported
    set: {trouble: catchUpFailed}
  - line: ["cluster stream '{group:text}' has {detail}", "cluster consumer '{group:text}' has {detail}"]
    event: troubleReported
    set: {trouble: quorumMissing}
  # The result of a failed health check.
  - line: "has {detail:text}\""
    group: _meta_
    event: troubleReported
    set: {trouble: leaderUnknown}
  - line: ["Critical write error: {detail}", "Error writing {detail}", "Error truncating {detail}"]
    event: troubleReported
    set: {trouble: diskFailed}
    forget: [campaign]
  # A follower received entries that do not continue its log or that it did not request. It may then discard its log.
  - line:
      - "Wrong index, {detail}"
      - "Error storing {detail}"
      - "Expected {detail}"
      - "Could not parse {detail}"
    event: troubleReported
    set: {trouble: catchUpFailed}
    forget: [campaign]
  - line: "Resetting WAL state"
    event: troubleReported
    set: {trouble: logDiscarded}
    forget: [campaign]
  # The leader has neither the entries nor a snapshot for a follower.
  - line: "Error sending snapshot to follower [{peer}]: {detail}"
    event: troubleReported
    set: {trouble: catchUpFailed}
    forget: [campaign]
  - line: "{detail:text} pending"
    event: troubleReported
    set: {trouble: applyBehind}
    forget: [campaign]
  # Only a leader logs this. The adopted term is either not shown or belongs to a group whose name may be reused.
  - line:
      - "Detected another leader with {detail}"
      - "Stepping down from leader, {detail}"
    event: troubleReported
    set: {trouble: laterTerm}
    forget: [campaign]

  # Any other line of the group invalidates the remembered election term.
  - line: "{_:rest}"
    forget: [campaign]
