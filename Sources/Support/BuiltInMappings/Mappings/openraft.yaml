mapping: openraft
title: openraft 0.9.14 to 0.10 in Databend and others, log in text or JSON
tested: source

lines:
  # tracing-subscriber. Spans appear at the debug level only, and one of them names the server.
  - text: "{time:date} {_}RaftCore{{id={server} {_}openraft::{_:word}: {_:word}.rs:{_:int}: {message}"
  - text: "{time:date} {_}RaftCore{{id={server} {_} openraft::{_:word}: {message}"
  - text: "{time:date} {_}openraft::{_:word}: {_:word}.rs:{_:int}: {message}"
  # Databend.
  - text: "{time:date} {_}openraft::{_:word}: {_:word}.rs:{_:int} {message}"
  - text: "{time:date} {_}openraft::{_:word}: {message}"
  # env_logger.
  - text: "[{time:date} {_}openraft::{_:word}] {message}"
  - json: fields.message
    keys: {timestamp: "{time:date}"}
  - text: "{message}"

messages:
  - text: "{message}"

servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

# A vote is a term and a node: "T3-N1:uncommitted" in 0.9 and "<T3-N1:->" in 0.10. Once a quorum has granted it, it is
# "T3-N1:committed" or "<T3-N1:Q>".
#
# By default openraft orders the votes of one term by node ID. A server may then vote several times in a term, and a term may have
# several leaders, one after the other. Leaders are therefore only assumed, and granted votes are not reported.
#
# A build with one leader per term has no node in its log IDs: "3-90" or "3.90" instead of "T3-N1-90" or "T3-N1.90". Such an ID
# sets $standard, after which leaders and votes are checked as in Raft.
rules:
  # A new process logs its state before it logs its ID.
  - line:
      - "get_initial_state vote={_}T{currentTerm}-N{_} last_log_id={$standard}-{_:rest}"
      - "get_initial_state: vote: <T{currentTerm}-N{_}, last_log_id: {$standard}.{_:rest}"
      - "get_initial_state vote={_}T{currentTerm}-N{_:rest}"
      - "get_initial_state: vote: <T{currentTerm}-N{_:rest}"
    event: start
    ownerFollows: true
  - line:
      - "startup done: id={server} target_state: {_:word}"
      - "startup done, id={server}, target_state: {_:word}"
    event: roleChanged
    set: {role: follower}
  - line: "recv from rx_shutdown"
    event: troubleReported
    set: {trouble: stopRequested}
  - line: ["quit RaftCore::main on error error={detail}", "RaftCore::main error: {detail}"]
    event: troubleReported
    set: {trouble: panic}
    keep: {failed: 1}
  - line: "RaftCore shutdown complete"
    where: {$failed: 1}
    event: crash
  - line: "RaftCore shutdown complete"
    event: stop

  # Elections. The line of a candidate comes directly before the change of its vote.
  - line:
      - "openraft::{_} new candidate: {{T{currentTerm}-N{server}:{_}, last_log_id:{$standard}-{_:rest}"
      - "openraft::{_} new candidate: {{<T{currentTerm}-N{server}:{_}, last_log_id:{$standard}.{_:rest}"
      - "openraft::{_} new candidate: {{{_}T{currentTerm}-N{server}:{_:rest}"
    event: roleChanged
    set: {role: candidate}
  # No line shows the end of a round of pre-votes, so the role stays unknown.
  - line: "openraft::{_} new pre-candidate: {{<T{$next}-N{server}:->{_:rest}"
    events:
      - event: campaignStarted
      - event: messageSent
        set: {message.type: PreVoteRequest, message.term: $next, currentTerm: $next-1}
  # A response shows the voter's vote, and not whether it was granted. Another vote than the candidate's is a refusal.
  - line:
      - "openraft::{_}::handle_vote_resp resp={{{_}T{$theirTerm}-N{$theirs:word}:{_} target={message.from} my_vote={_}T{$term}-N{$mine:word}:{_:rest}"
      - "openraft::{_}::handle_vote_resp: resp: {{<T{$theirTerm}-N{$theirs:word}:{_}, target: {message.from}, my_vote: <T{$term}-N{$mine:word}:{_:rest}"
    where: {$theirTerm: $term, $theirs: $mine}
    event: messageReceived
    set: {message.type: RequestVoteResponse, currentTerm: $term}
  - line:
      - "openraft::{_}::handle_vote_resp resp={_} target={message.from} my_vote={_}T{currentTerm}-N{_:rest}"
      - "openraft::{_}::handle_vote_resp: resp: {_}, target: {message.from}, my_vote: <T{currentTerm}-N{_:rest}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}

  # Leaders. A leader that restarts resumes its term, and logs only "become leader".
  - line:
      - "vote is changing from {_} to T{currentTerm}-N{$leader:word}:committed"
      - "vote is changing from {_} to <T{currentTerm}-N{$leader:word}:Q>"
    where: {$standard: $standard, $leader: $server}
    event: roleChanged
    set: {role: leader}
  - line:
      - "vote is changing from {_} to T{currentTerm}-N{leader}:committed"
      - "vote is changing from {_} to <T{currentTerm}-N{leader}:Q>"
    where: {$standard: $standard}
    event: leaderObserved
  - line:
      - "vote is changing from {_} to T{currentTerm}-N{peer}:committed"
      - "vote is changing from {_} to <T{currentTerm}-N{peer}:Q>"
    event: troubleReported
    set: {trouble: leaderAssumed}
  # The new vote may come from a response, so it is not necessarily a vote that this server grants.
  - line: "vote is changing from {_} to {_}T{currentTerm}-N{_:rest}"
    event: observed
  - line: ["become leader id={server}", "id={server} becomes leader"]
    event: troubleReported
    set: {trouble: leaderAssumed, peer: $server}
  - line: ["quit leader id={server}", "id={server} steps down from leader"]
    event: roleChanged
    set: {role: follower}
  - line:
      - "received Notify::HigherVote: {_} target={peer} higher_vote={_:rest}"
      - "openraft::{_}: received Notification::HigherVote, target: {peer}, higher_vote: {_:rest}"
    event: troubleReported
    set: {trouble: laterTerm}

  # A voter logs the request, then its own state, and then its decision.
  - line:
      - "Engine::handle_vote_req req={{vote:T{$asked}-N{$candidate:word}:{_}, last_log:{$standard}-{_:rest}"
      - "Engine::handle_vote_req req={{vote:{_}T{$asked}-N{$candidate:word}:{_:rest}"
      - "handle vote request: req: {{vote:<T{$asked}-N{$candidate:word}:{_}, last_log:{$standard}.{_:rest}"
      - "handle vote request: req: {{vote:<T{$asked}-N{$candidate:word}:{_:rest}"
    event: messageReceived
    set: {message.type: RequestVoteRequest, message.from: $candidate, message.term: $asked}
  - line:
      - "Engine::handle_vote_req my_vote=T{currentTerm}-N{peer}:committed {_:rest}"
      - "Engine::handle_vote_req my_vote=<T{currentTerm}-N{peer}:Q> {_:rest}"
      - "handle vote request: my_vote: <T{currentTerm}-N{peer}:Q>, {_:rest}"
    event: troubleReported
    set: {trouble: leaderAssumed}
  - line:
      - "Engine::handle_vote_req my_vote={_}T{currentTerm}-N{_:rest}"
      - "handle vote request: my_vote: <T{currentTerm}-N{_:rest}"
    event: observed
  - line: "handle pre-vote request: req: {{vote:<T{$asked}-N{$candidate:word}:{_}, my_vote: <T{currentTerm}-N{_:rest}"
    event: messageReceived
    set: {message.type: PreVoteRequest, message.from: $candidate, message.term: $asked}
  - line:
      - "reject vote-request: leader lease has not yet expire{_:rest}"
      - "reject pre-vote-request: leader lease has not yet expired"
    event: troubleReported
    set: {trouble: requestIgnored, peer: $candidate}
    forget: [asked, candidate]
  - line:
      - "reject vote-request: by last_log_id: !(req.last_log_id(Some(T{lastLogTerm}-N{_:word}-{lastLogIndex})) >= my_last_log_id(Some(T{after.lastLogTerm}-N{_:word}-{after.lastLogIndex}))"
      - "reject vote-request: by last_log_id: !(req.last_log_id(Some({lastLogTerm}-{lastLogIndex})) >= my_last_log_id(Some({after.lastLogTerm}-{after.lastLogIndex}))"
      - "reject vote-request: by last_log_id: !(req.last_log_id(T{lastLogTerm}-N{_:word}.{lastLogIndex}) >= my_last_log_id(T{after.lastLogTerm}-N{_:word}.{after.lastLogIndex})"
      - "reject vote-request: by last_log_id: !(req.last_log_id({lastLogTerm}.{lastLogIndex}) >= my_last_log_id({after.lastLogTerm}.{after.lastLogIndex})"
      - "reject vote-request: by last_log_id: {_:rest}"
    event: voteRefused
    set: {candidate: $candidate, term: $asked}
    forget: [asked, candidate]
  - line:
      - "reject pre-vote-request: by last_log_id: req.last_log_id(T{lastLogTerm}-N{_:word}.{lastLogIndex}) < my_last_log_id(T{after.lastLogTerm}-N{_:word}.{after.lastLogIndex})"
      - "reject pre-vote-request: by last_log_id: req.last_log_id({lastLogTerm}.{lastLogIndex}) < my_last_log_id({after.lastLogTerm}.{after.lastLogIndex})"
      - "reject pre-vote-request: by last_log_id: {_:rest}"
    event: preVoteRefused
    set: {candidate: $candidate}
    forget: [asked, candidate]
  - line:
      - "handle vote request result req={{vote:{_}T{term}-N{candidate}:{_} result=Ok(())"
      - "handle vote request result: req: {{vote:<T{term}-N{candidate}:{_}, result: Ok(())"
    where: {$standard: $standard}
    event: voteGranted
    forget: [asked, candidate]
  - line:
      - "handle vote request result req={{vote:{_}T{term}-N{candidate}:{_} result=Err({_:rest}"
      - "handle vote request result: req: {{vote:<T{term}-N{candidate}:{_}, result: Err({_:rest}"
    event: voteRefused
    forget: [asked, candidate]
  - line: "handle vote request result{_:rest}"
    forget: [asked, candidate]

  # Connections and storage.
  - line:
      - "error replication to target={peer} error=Unreachable node: {detail}"
      - "error replication to target={peer} error=NetworkError: {detail}"
      - "error replication to target={peer} error=timeout after {_:rest}"
      - "while requesting vote error={detail} target={peer}"
      - "while requesting {_:word}, error: {detail}, target: {peer}"
      - "timeout error=timeout after {_} when Vote {server}->{peer} target={_:word}"
      - "timeout while requesting {_:word}: timeout after {_} when Vote {server}->{peer}"
      - "HeartbeatWorker(id={server}, target={peer}) failed to send a heartbeat: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line:
      - "received Notify::ReplicationStorageError: {_} error={detail}"
      - "RaftCore received Notification::StorageError: {detail}"
    event: troubleReported
    set: {trouble: diskFailed}

  # Lines that identify the log, and produce no event.
  - line:
      - "a quorum granted my vote"
      - "startup begin: state: RaftState {_:rest}"
      - "received RaftMsg::{_:rest}"
      - "load key log ids from {_:rest}"
      - "vote {_:word} is rejected by local vote: {_:word}"
