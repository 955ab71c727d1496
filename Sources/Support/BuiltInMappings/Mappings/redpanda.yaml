mapping: redpanda
title: Redpanda, broker log
tested: source

lines:
  - text: "{_:word} {time:date} [shard {_}] raft - {message}"
  - text: "{_:word}  {time:date} [shard {_}] raft - {message}"

messages:
  - text: "{message}"

# No line names its broker.
servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # A partition that moves off a broker and back starts there with no state.
  reusesIdentities: true

rules:
  # Starts and stops. An empty log has negative offsets.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - started raft, log offsets: {_} dirty_offset:{after.lastLogIndex}, dirty_offset_term:{after.lastLogTerm}}, term: {currentTerm}, configuration: {_}"
    event: start
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - started raft, log offsets: {_}, term: {currentTerm}, configuration: {_}"
    event: start
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - Stopping"
    event: stop

  # Elections.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - starting pre-vote leader election, current term: {currentTerm}, {_}"
    event: roleChanged
    set: {role: preCandidate}
  # Since 22.1, the first line is logged when the votes arrive, and the second with the term's first entry.
  - line:
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - becoming the leader term:{currentTerm}"
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - became the leader term:{currentTerm}"
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - became the leader term: {currentTerm}"
    event: roleChanged
    set: {role: leader}
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - [heartbeats_majority] Stepping down as leader in term {_}"
    events:
      - event: roleChanged
        set: {role: follower}
      - event: troubleReported
        set: {trouble: quorumLost}
  # The term may be the new one that causes the step-down.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - [{_}] Stepping down as leader in term {_}"
    event: roleChanged
    set: {role: follower}

  # Votes as the candidate counts them. Version 23.3 dropped the braces around numbers. A refusal has the voter's own term.
  - line:
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - vote reply from {{id: {{{message.from}}, revision: {_} - {{term:{{{message.term}}, {_} vote_granted: 1{_}"
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - vote reply from {{id: {message.from}, revision: {_} - {{term:{message.term}, {_} vote_granted: 1{_}"
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - [pre-vote: false] vote reply from {{id: {message.from}, revision: {_} - {{term:{message.term}, {_} vote_granted: 1{_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line:
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - vote reply from {{id: {{{message.from}}, revision: {_} vote_granted: 0{_}"
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - vote reply from {{id: {message.from}, revision: {_} vote_granted: 0{_}"
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - [pre-vote: false] vote reply from {{id: {message.from}, revision: {_} vote_granted: 0{_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  # A pre-vote needs only log_ok.
  - line: "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - [pre-vote: true] vote reply from {{id: {message.from}, revision: {_} log_ok:1{_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - [pre-vote: true] vote reply from {{id: {message.from}, revision: {_} log_ok:0{_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line:
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - [pre-vote: {_}] vote error from {{id: {peer}, revision: {_} - {detail}"
      - "[group_id:{group:text}, {_:text}] vote_stm.cc:{_:int} - [pre-vote: {_}] vote dispatch to node {{id: {peer}, revision: {_} error - {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # The request may be for a pre-vote.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - Received vote request with larger term from node {_}, received {_}, current {before.currentTerm}"
    event: observed

  # A follower that does not respond during log recovery.
  - line:
      - "[follower: {{id: {{{peer}}, revision: {{{_:int}}}] [group_id:{group:text}, {_}] - {_} - recovery append entries error: {detail}"
      - "[group_id:{group:text}, {_}] {_} - Node {{id: {{{peer}}, revision: {{{_:int}}} recovery failed - {_}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # The follower's match index and last index, and the leader's last index.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - Cannot transfer leadership: {{id: {{{$heir:word}}, revision: {_:text} needs recovery ({$match}, {_:int}, {$last})"
    events:
      - event: observed
        set: {after.role: leader, after.lastLogIndex: $last}
      - event: messageReceived
        set: {message.type: AppendEntriesResponse, message.success: true, message.from: $heir, message.matchIndex: $match}
      - event: troubleReported
        set: {trouble: transferFailed, peer: $heir, count: $last-$match}

  # Other balancer and recovery messages are not Raft steps.
  - line:
      - "[group_id:{group:text}, {_}"
      - "[follower: {_}"
