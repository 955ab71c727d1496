mapping: dgraph
title: Dgraph Zero and Alpha, all versions; other programs that log etcd's Raft library with glog or with source locations
tested: source

lines:
  - text: "{time:date} {_:word}: {_:levels}: {message}"
  - text: "{time:date} {_:word}.go:{_:int}: {message}"
  - text: "{_:levels}{time:date} {_}] {message}"
  - text: "panic: {message:line}"

servers:
  type: hex
  # Dgraph numbers its servers from 1. With 64-bit IDs, the same lines are etcd's library in another program.
  lengthMaximum: 8
  file: one
  clusters: [zero, alpha]

# A Zero and an Alpha may both have ID 1, and older versions run many groups in one process. No line names its group, so terms and
# log positions cannot be compared between lines.
dialect:
  durability: onEvidence
  configurationUse: onApply
  isComplete: false
  mixesClusters: true

tables:
  levels: {I: true, W: true, E: true, F: true, INFO: true, WARN: true, DEBUG: true, ERROR: true, FATAL: true}

rules:
  - line: "newRaft {server} [peers: [{_}], term: {_:int}, commit: {_:int}, applied: {_:int}, lastindex: {_:int}, lastterm: {_:int}]"
    event: start
  - line: "{server} became follower at term {_:int}"
    event: roleChanged
    set: {role: follower}
    mayPrecedeStart: true
  - line: "{server} became pre-candidate at term {_:int}"
    event: roleChanged
    set: {role: preCandidate}
  - line: "{server} became candidate at term {_:int}"
    event: roleChanged
    set: {role: candidate}
  - line: "{server} became leader at term {_:int}"
    event: roleChanged
    set: {role: leader}
  - line: "{server} is starting a new election at term {_:int}"
    event: campaignStarted
  - line: "{server} stepped down to follower since quorum is not active"
    events:
      - event: roleChanged
        set: {role: follower}
      - event: troubleReported
        set: {trouble: quorumLost}

  # Votes; the second wording dates from 2017.
  - line:
      - "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent MsgVote request to {message.to} at term {_:int}"
      - "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent vote request to {message.to} at term {_:int}"
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: "{server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent MsgPreVote request to {message.to} at term {_:int}"
    event: messageSent
    set: {message.type: PreVoteRequest}
  - line:
      - "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {_:hex}] cast MsgVote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {_:int}"
      - "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {_:hex}] voted for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {_:int}"
    event: voteGranted
  - line:
      - "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {_:hex}] rejected MsgVote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {_:int}"
      - "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {_:hex}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {_:word}"
    event: voteRefused
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {_:hex}] cast MsgPreVote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {_:int}"
    event: preVoteGranted
  - line: "{server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {_:hex}] rejected MsgPreVote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {_:int}"
    event: preVoteRefused
  - line: "{server} [logterm: {_:int}, index: {_:int}, vote: {_:hex}] ignored {_:word} from {peer} [logterm: {_:int}, index: {_:int}] at term {_:int}: lease is not expired{_}"
    event: troubleReported
    set: {trouble: requestIgnored}
  # A candidate also logs its own vote as a response from itself.
  - line: ["{server} received MsgVoteResp from {message.from} at term {_:int}", "{server} received vote from {message.from} at term {_:int}"]
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: ["{server} received MsgVoteResp rejection from {message.from} at term {_:int}", "{server} received vote rejection from {message.from} at term {_:int}"]
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  - line: "{server} received MsgPreVoteResp from {message.from} at term {_:int}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: "{server} received MsgPreVoteResp rejection from {message.from} at term {_:int}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}

  # Leaders, as each server knows them.
  - line:
      - "raft.node: {server} elected leader {leader} at term {_:int}"
      - "raft.node: {server} changed leader from {_:hex} to {leader} at term {_:int}"
    event: leaderObserved
  - line: "raft.node: {server} lost leader {peer} at term {_:int}"
    events:
      - event: observed
        set: {after.leader: none}
      - event: troubleReported
        set: {trouble: leaderLost}

  # Diagnostics.
  - line: "tocommit({$commit}) is out of range [lastIndex({$last})]{_}"
    event: troubleReported
    set: {trouble: panic, index: $commit, count: $commit-$last}
  - line: "panic: {detail}"
    event: troubleReported
    set: {trouble: panic}
  - line: "{server} no leader at term {_:int}; dropping index reading msg"
    event: troubleReported
    set: {trouble: readDropped}
  - line: "[0x{server}] Read index context timed out"
    event: troubleReported
    set: {trouble: slowRead}
  - line: "{server} no leader at term {_:int}; dropping proposal"
    event: troubleReported
    set: {trouble: proposalDropped}
  - line: "Zero node: 0x{server} unable to reach quorum. Error: {detail}"
    event: troubleReported
    set: {trouble: quorumMissing}
  - line: "Unable to connect to a healthy Zero leader. Retrying..."
    event: troubleReported
    set: {trouble: leaderUnknown}
  - line: "While trying to save Raft update: {detail}. Retrying..."
    event: troubleReported
    set: {trouble: diskFailed}
  - line: "Unable to send message to peer: 0x{peer}. Error: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: ["Reporting node: {peer:decimalAsHex} addr: {_} as unreachable.", "No healthy connection found to node Id: {peer:decimalAsHex}, err: {detail}"]
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "applyCh entry took [{duration}] to handle: {_}"
    event: troubleReported
    set: {trouble: slowApply}

  # Known lines without events.
  - line: "{server} [term: {_:int}] {_:word} a {_:word} message with {_:word} term from {_:hex} [term: {_:int}]"
  - line: ["Node ID: 0x{server} with GroupID: {_:int}", "Node ID: {server:decimalAsHex} with GroupID: {_:int}"]
