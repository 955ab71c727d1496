mapping: cockroachdb
title: CockroachDB 1 to 26, logs of a node; each range is a group in which each replica is a server
tested: publicLogs
companions: true

lines:
  # Lines about a range. Most are not about Raft, so the tag names the server only if the message does not.
  - text: "{_:levels}{time:date} {_}[{_},s{_:int},{group}/{server:decimalAsHex}:{_}] {_}aft status: {message:line}"
  - text: "{_:levels}{time:date} {_}[{_},s{_:int},{group}/{server:decimalAsHex}:{_}] {_}found conflict at index {message:line}"
  - text: "{_:levels}{time:date} {_}[{_},s{_:int},{group}/{server:decimalAsHex}:{_}] {_}tocommit({message:line}"
  - text: "{_:levels}{time:date} {_}[{_},s{_:int},{group}/{server:decimalAsHex}:{_}] {_} state.commit {message:line}"
  # Level F is fatal, whatever the message. The rule needs the whole line to see the level.
  - text: "F{time:date} {_}.go:{message:line}"
  # Version 21.1 and later add a line counter.
  - text: "{_:levels}{time:date} {_}[{_},s{_:int},{group}/{_:int}:{_}] {_:int}  {message}"
  - text: "{_:levels}{time:date} {_}[{_},s{_:int},{group}/{_:int}:{_}] {message}"
  # Lines of a node. The message begins inside the tags, after the tenant, so that a rule can read the node's ID.
  - text: "{_:levels}{time:date} {_}.go:{_:int} {_}[T{_:int},V{_:word},{message}"
  - text: "{_:levels}{time:date} {_}.go:{_:int} {_}[T{_:int},{message}"
  - text: "{_:levels}{time:date} {_}.go:{_:int} ⋮ [{message}"
  - text: "{_:levels}{time:date} {_}.go:{_:int}  [{message}"
  # Up to 20.2, the lines of the main thread have no tags.
  - text: "{_:levels}{time:date} {_}cli/{_:word}.go:{_:int} {message}"
  # The reason for a failed start, as the process printed it.
  - text: "Error: failed to start server: {message:line}"
  # The Go runtime's panic message after such a line.
  - text: "panic: tocommit({message}"

messages:
  - text: "[{_},s{_:int},{group}/{server:decimalAsHex}:{_}] {_:int}  {message}"
  - text: "[{_},s{_:int},{group}/{server:decimalAsHex}:{_}] {message}"

# Replica IDs are small numbers: decimal after the range ID, hexadecimal in the Raft library's lines.
servers:
  type: hex
  file: one

# Tests create successive clusters with the same range and replica IDs.
dialect:
  durability: onEvidence
  configurationUse: onApply
  isComplete: false
  reusesIdentities: true

# A new node tries each join address until the cluster is initialized. gRPC's own warnings repeat those of the node.
causes:
  - name: Harmless
    words:
      - outgoing join rpc*connection refused
      - "[n?] failed to start gossip client*connection refused"
      - is itself waiting for init
      - "grpc: addrconn.createtransport failed to connect"
      - using the default setting for --cache
      - using the default setting for --max-sql-memory
      - is under the recommended limit
      - unable to get file descriptor usage
      - could not initialize geos
      - no incoming or outgoing connections
      - notleaseholdererror
  - name: ConnectionClosed
    words: [disconnected (was healthy for*connection interrupted]
  - name: NoStoredState
    words: ["awaiting `cockroach init` or join"]
  - name: Led
    words: [node connected via gossip]
  - name: Connected
    words: [connection is now healthy]

tables:
  levels: {I: true, W: true, E: true, F: true}
  # MsgSnap is omitted because its sender need not be the leader. Some versions put redaction markers around message types.
  messages:
    MsgVote: RequestVoteRequest
    MsgVoteResp: RequestVoteResponse
    MsgPreVote: PreVoteRequest
    MsgPreVoteResp: PreVoteResponse
    MsgApp: AppendEntriesRequest
    MsgAppResp: AppendEntriesResponse
    MsgHeartbeat: AppendEntriesRequest
    MsgHeartbeatResp: AppendEntriesResponse
    MsgTimeoutNow: TimeoutNow
    "‹MsgVote›": RequestVoteRequest
    "‹MsgVoteResp›": RequestVoteResponse
    "‹MsgPreVote›": PreVoteRequest
    "‹MsgPreVoteResp›": PreVoteResponse
    "‹MsgApp›": AppendEntriesRequest
    "‹MsgAppResp›": AppendEntriesResponse
    "‹MsgHeartbeat›": AppendEntriesRequest
    "‹MsgHeartbeatResp›": AppendEntriesResponse
    "‹MsgTimeoutNow›": TimeoutNow

rules:
  # A range begins at index 10 of term 5, which had no leader. A replica with no later entry may belong to another cluster.
  - line: "newRaft {server} [peers: [{_}], term: {_:int}, commit: 10, applied: 10, lastindex: 10, lastterm: 5]"
    event: start
  # A process logs the configuration and its role before the state that it recovered.
  - line: "newRaft {server} [peers: [{_}], term: {currentTerm}, commit: {commitIndex}, applied: {lastApplied}, lastindex: {after.lastLogIndex}, lastterm: {after.lastLogTerm}]"
    event: start
  - line: "{server} became follower at term {currentTerm}"
    event: roleChanged
    set: {role: follower}
    mayPrecedeStart: true
  - line:
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]})"
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]})›"
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]}) learners=({learners:[decimalAsHex]}){_}"
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]})"
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]})›"
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]}) autoleave{_}"
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]}) learners=({learners:[decimalAsHex]}){_}"
      - "{server} switched to configuration {_}voters=({voters:[decimalAsHex]})&&({outgoingVoters:[decimalAsHex]}) learners_next=({_}"
    event: configurationInUse
    mayPrecedeStart: true

  # Roles and elections. A pre-candidate has not incremented its term yet.
  - line: "{server} became pre-candidate at term {currentTerm}"
    event: roleChanged
    set: {role: preCandidate}
  - line: "{server} became candidate at term {currentTerm}"
    event: roleChanged
    set: {role: candidate}
  - line: "{server} became leader at term {currentTerm}"
    event: roleChanged
    set: {role: leader}
  - line: "{server} is starting a new election at term {before.currentTerm}"
    event: campaignStarted
  - line: "{server} stepped down to follower since quorum is not active"
    events:
      - event: roleChanged
        set: {role: follower}
      - event: troubleReported
        set: {trouble: quorumLost}

  # Votes. In pre-vote lines, "at term" is the logging server's term, not the proposed one.
  - line: "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent {_}MsgVote{_} request to {message.to} at term {message.term}"
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent {_}MsgPreVote{_} request to {message.to} at term {currentTerm}"
    event: messageSent
    set: {message.type: PreVoteRequest}
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] cast {_}MsgVote{_} for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"
    event: voteGranted
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] rejected {_}MsgVote{_} from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"
    event: voteRefused
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] cast {_}MsgPreVote{_} for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}"
    event: preVoteGranted
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] rejected {_}MsgPreVote{_} from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}"
    event: preVoteRefused
  # An ignored request gets no response, so it is not a vote decision.
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:hex?}] ignored {message.type:messages} from {$candidate:hex} [logterm: {_:int}, index: {_:int}] at term {before.currentTerm}: {_}"
    events:
      - event: messageReceived
        set: {message.from: $candidate}
      - event: troubleReported
        set: {trouble: requestIgnored, peer: $candidate}
  # A candidate also logs its own vote as a response from itself.
  - line: "{server} received {_}MsgVoteResp{_} rejection from {message.from} at term {message.term}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  - line: "{server} received {_}MsgPreVoteResp{_} rejection from {message.from} at term {currentTerm}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line: "{server} received {_}MsgVoteResp{_} from {message.from} at term {message.term}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "{server} received {_}MsgPreVoteResp{_} from {message.from} at term {currentTerm}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}

  # Terms in messages. Later versions append the action taken; a follower whose leader has a lease may ignore the message.
  - line: "{server} [term: {before.currentTerm}] received a {message.type:messages} message with higher term from {message.from} [term: {message.term}]{_}"
    event: messageReceived
  - line: "{server} [term: {before.currentTerm}] received a {_:word} message with higher term from {_:hex} [term: {_:int}]{_}"
    event: observed
  - line: "{server} [term: {currentTerm}] ignored a {message.type:messages} message with lower term from {message.from} [term: {message.term}]"
    event: messageReceived
  - line: "{server} [term: {currentTerm}] ignored a {_:word} message with lower term from {_:hex} [term: {_:int}]"
    event: observed
  - line:
      - "{server} sends {_}MsgTimeoutNow{_} to {message.to} immediately as {_}"
      - "{server} sent {_}MsgTimeoutNow{_} to {message.to} after received {_}"
    event: messageSent
    set: {message.type: TimeoutNow}

  - line: '{_}lost quorum ({detail}); {_}aft status: {{"id":"{_:hex}","term":{message.term},"vote":"{_}","commit":{_:int},"lead":"{_}"{_}"raftState":"StateLeader",{_}'
    where: {group: "r*"}
    events:
      - event: messageSent
        set: {message.type: AppendEntriesRequest}
      - event: troubleReported
        set: {trouble: quorumMissing}
  # At the default level, an unresponsive range logs its Raft status. The status may be stale, so only a lasting fact is used: a
  # server that was leader has led that term.
  - line: '{_}aft status: {{"id":"{_:hex}","term":{message.term},"vote":"{_}","commit":{_:int},"lead":"{_}"{_}"raftState":"StateLeader",{_}'
    where: {group: "r*"}
    event: messageSent
    set: {message.type: AppendEntriesRequest}

  - line: "{_}found conflict at index {index} [existing term: {_:int}, conflicting term: {_:int}]{_}"
    where: {group: "r*"}
    event: logTruncated
  # The leader has an acknowledgement up to the first index, but this replica's log ends at the second.
  - line: "{_}tocommit({$commit}) is out of range [lastIndex({$last})]{_}"
    where: {group: "r*"}
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  - line: "{_} state.commit {$commit} is out of range [{_:int}, {$last}]{_}"
    where: {group: "r*"}
    event: troubleReported
    set: {trouble: panic, index: $commit, count: $commit-$last}

  # The node's process, which is all that the default level shows. A node is n? until it has read or received its ID. The nodes
  # have a group of their own, because replica IDs do not say on which node a replica is.
  - line: "{_}starting cockroach node"
    event: start
    group: nodes
    ownerFollows: true
  - line: "F{_:date} {_}.go:{_:int} {_}] {_:int} !{_:rest}"
  - line: "F{_:date} {_}.go:{_:int} {_}] {_:int} +{_:rest}"
  - line:
      - "F{_:date} {_}.go:{_:int} {_}] {_:int}  {detail}"
      - "F{_:date} {_}.go:{_:int} {_}] {detail}"
      - "F{_:date} {_}.go:{_:int} {detail}"
      - "{_}server startup failed: {detail}"
      - "Error: failed to start server: {detail}"
      - "{_}cockroach server exited with error: {detail}"
    event: troubleReported
    group: nodes
    set: {trouble: panic}
  - line: "n?] {_}received signal '{_}'"
    event: troubleReported
    group: nodes
    set: {trouble: stopRequested}
  - line: ["n?] {_:rest}", "n?,{_:rest}", "{_}advertising CockroachDB node at ‹×›"]
  - line:
      - "{server:word}] {_}received signal '{_}' during shutdown, initiating hard shutdown{_:rest}"
      - "{server:word}] {_}server drained and shutdown completed"
      - "{_}received signal '{_}' during shutdown, initiating hard shutdown{_:rest}"
      - "{_}time limit reached, initiating hard shutdown{_:rest}"
      - "{_}server drained and shutdown completed"
    event: stop
    group: nodes
  - line:
      - "{server:word}] {_}received signal '{_}'"
      - "{server:word}] {_}initiating graceful shutdown of server"
      - "{_}received signal '{_}'"
      - "{_}initiating graceful shutdown of server"
    event: troubleReported
    group: nodes
    set: {trouble: stopRequested}
  - line:
      - "{server:word}] {_}advertising CockroachDB node at ‹{server.alias:word}›"
      - "{server:word}] {_}advertising CockroachDB node at {server.alias:word}"
  - line: "{server:word}] {_}node connected via gossip{_:rest}"
    event: observed
    group: nodes
  - line: "{server:word}] {_}runtime stats: {_:rest}"

  # Connections between nodes. From 22.2 on, the tags have the peer's address, unless the log is redacted.
  - line: "{_:word},rnode={_:word},raddr=‹×›{_:rest}"
  - line:
      - "{server:word},rnode={_:int},raddr=‹{peer:word}›{_}] {_:int}  failed connection attempt{_}dial tcp {peer.alias:word}: {detail}"
      - "{server:word},rnode={_:int},raddr=‹{peer:word}›{_}] {_:int}  unable to connect {_}dial tcp {peer.alias:word}: {detail}"
      - "{server:word},rnode={_:int},raddr=‹{peer:word}›{_}] {_:int}  disconnected (was healthy for {_}): {detail}"
      - "{server:word},rnode={_:int},raddr=‹{peer:word}›{_}] {_:int}  failed connection attempt{_}: {detail}"
      - "{server:word},rnode={_:int},raddr=‹{peer:word}›{_}] {_:int}  unable to connect (is the peer up and reachable?): {detail}"
    event: troubleReported
    group: nodes
    set: {trouble: peerUnreachable}

  # Known lines without events.
  - line:
      - "{_:int}) is out of range [lastIndex({_:int})]{_}"
      - "{_:hex} switched to configuration {_}voters=(){_}"
      - "{_}have been waiting {_}s for {_}"
      - "config] {_}binary: CockroachDB {_:rest}"
