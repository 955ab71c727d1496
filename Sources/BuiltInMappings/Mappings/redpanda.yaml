mapping: redpanda
title: Redpanda, broker log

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
  # A broker that a partition left, and comes back to, has nothing of it.
  reusesIdentities: true

rules:
  # Lives. An empty log has offsets below 0.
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
  # Since 22.1 the first line comes with the votes and the second with the first entry of the term.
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
  # The term may be the one for which it steps down.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - [{_}] Stepping down as leader in term {_}"
    event: roleChanged
    set: {role: follower}

  # Votes as the candidate counts them; braces around numbers went in 23.3. The term of who refuses is its own.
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
  # In a pre-vote it is enough that the log is as new.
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
  # The request may be one for a pre-vote.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - Received vote request with larger term from node {_}, received {_}, current {before.currentTerm}"
    event: observed

  # Who does not answer the recovery of its log.
  - line:
      - "[follower: {{id: {{{peer}}, revision: {{{_:int}}}] [group_id:{group:text}, {_}] - {_} - recovery append entries error: {detail}"
      - "[group_id:{group:text}, {_}] {_} - Node {{id: {{{peer}}, revision: {{{_:int}}} recovery failed - {_}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # What the leader knows of a follower: how far its log is acknowledged, how far it goes, and where the leader's own ends.
  - line: "[group_id:{group:text}, {_:text}] consensus.cc:{_:int} - Cannot transfer leadership: {{id: {{{$heir:word}}, revision: {_:text} needs recovery ({$match}, {_:int}, {$last})"
    events:
      - event: observed
        set: {after.role: leader, after.lastLogIndex: $last}
      - event: messageReceived
        set: {message.type: AppendEntriesResponse, message.success: true, message.from: $heir, message.matchIndex: $match}
      - event: troubleReported
        set: {trouble: transferFailed, peer: $heir, count: $last-$match}

  # The balancer's and the recovery's troubles are no steps of Raft.
  - line:
      - "[group_id:{group:text}, {_}"
      - "[follower: {_}"
