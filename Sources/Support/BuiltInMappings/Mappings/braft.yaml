mapping: braft
title: braft, log of the class NodeImpl (node.cpp)
tested: publicLogs

lines:
  - text: "{_:levels}{time:date} {_}] node {group}:{server} {message}"
  - text: "node {group}:{server} {message}"
  - text: "{_:levels}{time:date} {_}] {message}"

messages:
  - text: "node {group}:{server} {message}"

# A removed server may rejoin its group under the same address, with an empty disk.
dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  reusesIdentities: true

# The last voter is followed by the old configuration, whose members discard the list unless it is empty.
members: ["{voters},", "{voters} old_conf:"]

tables:
  levels: {I: true, W: true, E: true, F: true}

rules:
  # An empty disk starts in term 1, in which nobody votes; it corresponds to Raft's term 0.
  - line: "init, term: 1 last_log_id: (index=0,term=0) conf: {members}"
    events:
      - event: start
        set: {currentTerm: 0, after.lastLogIndex: 0}
      - event: configurationInUse
  - line: "init, term: {currentTerm} last_log_id: (index={after.lastLogIndex},term={after.lastLogTerm}) conf: {members}"
    events:
      - event: start
      - event: configurationInUse
  - line: "shutdown, current_term {_}"
    event: stop
  # An operator called reset_peers, which replaces the configuration outside of Raft.
  - line: "set_peer from {_}"
    event: troubleReported
    set: {trouble: membershipForced}

  # Roles. A candidate logs its line before it increments its term; a step-down within a term is also logged beforehand.
  - line: "term {currentTerm} start pre_vote"
    event: roleChanged
    set: {role: preCandidate}
  - line:
      - "can't do pre_vote as it is {detail}"
      - "can't do elect_self as it is {detail}"
    events:
      - event: roleChanged
        set: {role: follower}
      - event: troubleReported
        set: {trouble: notVoter}
  - line: "term {currentTerm} doesn't do pre_vote when installing snapshot {_}"
    event: roleChanged
    set: {role: follower}
  - line: "term {before.currentTerm} start vote and grant vote self"
    event: campaignStarted
  - line: "term {currentTerm} become leader of group {_}"
    event: roleChanged
    set: {role: leader}
  - line: "term {currentTerm} steps down when alive nodes don't satisfy quorum {detail} conf: {_}"
    events:
      - event: observed
        set: {after.role: leader}
      - event: troubleReported
        set: {trouble: quorumMissing}
      - event: roleChanged
        set: {role: follower}
  - line:
      - "term {currentTerm} steps down when reaching vote timeout:{_}"
      - "term {currentTerm} steps down as it's a witness but become leader temporarily{_}"
    event: roleChanged
    set: {role: follower}

  # Votes. A pre-vote proposes a term that may never begin, and a vote request may be refused.
  - line: "received PreVote from {candidate} in term {_:int} current_term {before.currentTerm} granted 1{_}"
    event: preVoteGranted
  - line: "received PreVote from {candidate} in term {_:int} current_term {before.currentTerm} granted 0{_}"
    event: preVoteRefused
  - line: "received PreVoteResponse from {message.from} term {_:int} granted 1{_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: "received PreVoteResponse from {message.from} term {_:int} granted 0{_}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line:
      - "received RequestVote from {message.from} in term {message.term} current_term {before.currentTerm} {_}"
      - "ignore RequestVote from {message.from} in term {message.term} current_term {before.currentTerm}"
    event: messageReceived
    set: {message.type: RequestVoteRequest}
  - line: "received RequestVoteResponse from {message.from} term {message.term} granted 1{_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "received RequestVoteResponse from {message.from} term {message.term} granted 0{_}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}

  # AppendEntries requests that fail the consistency check or come from a stale leader.
  - line: "ignore stale AppendEntries from {message.from} in term {message.term} current_term {_:int}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
  - line: "reject term_unmatched AppendEntries from {message.from} in term {message.term} prev_log_index {message.prevLogIndex} prev_log_term {message.prevLogTerm} local_prev_log_term {_:int} last_log_index {_:int} entries_size {message.count} {_}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}

  # braft itself detects two leaders in one term.
  - line: "Another peer {group}:{message.from} declares that it is the leader at term={$term} which was occupied by leader={after.leader}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest, message.term: $term, currentTerm: $term}

  # Snapshots.
  - line: "received InstallSnapshotRequest last_included_log_index={message.lastIncludedIndex} last_include_log_term={message.lastIncludedTerm} from {message.from} when {_}"
    event: messageReceived
    set: {message.type: InstallSnapshotRequest}

  # Diagnostics.
  - line:
      - "Group {group} fail to issue RPC to {peer} _consecutive_error_times={count}, {detail}"
      - "request PreVote from {peer} error: {detail}"
      - "received RequestVoteResponse from {peer} error: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line:
      - "leader append entry latency us {duration:microseconds} greater than {_} node {group}:{server} log_index {_}"
      - "follower append entry latency us {duration:microseconds} greater than {_} node {group}:{server} log_index {_}"
    event: troubleReported
    set: {trouble: slowDisk}
  - line:
      - "got error={{type=LogError, {detail}"
      - "got error={{type=StableError, {detail}"
      - "append [{_}] failed"
    event: troubleReported
    set: {trouble: diskFailed}

  # Known lines without events.
  - line:
      - "term {_:int} {_}"
      - "received {_:word} from {_}"
