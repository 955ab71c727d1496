mapping: tikv
title: TiKV 1 to 8 and TiFlash, server log (each region is a group and each peer is a server); Qdrant and other programs that use raft-rs
tested: publicLogs

lines:
  - text: "[{time:date} {_}] [{_:word}] [{_}] {message}"
  # 2.1, and before.
  - text: "{time:date} {_}thread '{_}' panicked '{message}' at {_:rest}"
  - text: "{_:levels} panic_hook.rs:{_:int}: thread '{_}' panicked '{message}' at {_:rest}"
  # Rust's panic message; since 1.73, the text is on its own line.
  - text: "thread '{_}' panicked at '{message}', {_:rest}"
  - text: "to_commit {message}"
  # unistore, which TiDB is tested with, is written in Go.
  - text: "panic: [region {message}"
  - text: "{time:date} {_:word}: [{_:levels}] {message}"
  - text: "{time:date} {_:levels} {_:word}: {message}"
  # Qdrant; slog's own formats.
  - text: "[{time:date} {_}raft::{_:word}] {message}"
  - text: "{time:date} {_}raft::{_:word}: {message}"
  - text: "{time:date} {_:levels} qdrant::consensus: {message}"
  - text: "{time:date}  {_:levels} qdrant::consensus: {message}"
  - text: "[{time:date} {_:levels} qdrant::consensus] {message}"
  - text: "[{time:date} {_:levels}  qdrant::consensus] {message}"
  - text: "{_:levels} {message}"

messages:
  - text: "{message}"

# Every TiKV line names a peer. Qdrant's own lines name none, but its process has only one.
servers:
  file: one
  perGroup: true

dialect:
  durability: onEvidence
  configurationUse: onApply
  isComplete: false

tables:
  levels: {INFO: true, WARN: true, ERROR: true, ERRO: true, DEBUG: true, DEBG: true}
  truth: {"true": true, "false": false}
  # MsgSnapshot is omitted because its sender need not be the leader.
  messages:
    MsgRequestVote: RequestVoteRequest
    MsgRequestVoteResponse: RequestVoteResponse
    MsgRequestPreVote: PreVoteRequest
    MsgRequestPreVoteResponse: PreVoteResponse
    MsgAppend: AppendEntriesRequest
    MsgAppendResponse: AppendEntriesResponse
    MsgHeartbeat: AppendEntriesRequest
    MsgHeartbeatResponse: AppendEntriesResponse
    MsgTimeoutNow: TimeoutNow

rules:
  # A peer that has not received its first snapshot does not persist its term, and restarts at 0.
  - line:
      - '["became follower at term 0"]{_:rest}'
      - '[region {_:int}] {_:int} became follower at term 0'
      - 'became follower at term 0, {_:text}raft_id: {_:rest}'
  - line:
      - '[newRaft]{_:text}["last term"=0] ["last index"=0]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} newRaft [peers: {_}, term: {_:int}, commit: {_:int}, applied: {_:int}, last_index: 0, last_term: 0]'
      - 'newRaft, raft_id: {server}, {_:text}last term: 0, last index: 0, {_:rest}'
      - 'newRaft, {_:text}last term: 0, last index: 0, {_:text}raft_id: {server}, {_:rest}'
    event: start
  - line:
      - '[newRaft]{_:text}["last term"={after.lastLogTerm}] ["last index"={after.lastLogIndex}] [applied={lastApplied}] [commit={commitIndex}] [term={currentTerm}] [raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} newRaft [peers: {_}, term: {currentTerm}, commit: {commitIndex}, applied: {lastApplied}, last_index: {after.lastLogIndex}, last_term: {after.lastLogTerm}]'
      - 'newRaft, raft_id: {server}, {_:text}last term: {after.lastLogTerm}, last index: {after.lastLogIndex}, applied: {lastApplied}, commit: {commitIndex}, term: {currentTerm}'
      - 'newRaft, {_:text}last term: {after.lastLogTerm}, last index: {after.lastLogIndex}, applied: {lastApplied}, commit: {commitIndex}, term: {currentTerm}, raft_id: {server}, {_:rest}'
    event: start
  - line:
      - '["receive signal {_:word}, stopping server..."]{_:rest}'
      - '["receive signal {_:word}, starting graceful shutdown..."]{_:rest}'
    event: troubleReported
    set: {trouble: stopRequested}
  - line: '["Storage stopped."]{_:rest}'
    event: stop

  # A peer logs its configuration before the state that it recovered. One without a snapshot has no voters, and does not match.
  - line:
      - '["switched to configuration"] [config="Configuration {{ voters: Configuration {{ incoming: Configuration {{ voters: {{{voters:[word]}} }, outgoing: Configuration {{ voters: {{} } }, learners: {{}, {_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '["switched to configuration"] [config="Configuration {{ voters: Configuration {{ incoming: Configuration {{ voters: {{{voters:[word]}} }, outgoing: Configuration {{ voters: {{} } }, learners: {{{learners:[word]}}, {_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '["switched to configuration"] [config="Configuration {{ voters: Configuration {{ incoming: Configuration {{ voters: {{{voters:[word]}} }, outgoing: Configuration {{ voters: {{{outgoingVoters:[word]}} } }, {_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
    event: configurationInUse
    mayPrecedeStart: true

  # Roles.
  - line:
      - '["became follower at term {currentTerm}"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} became follower at term {currentTerm}'
      - 'became follower at term {currentTerm}, {_:text}raft_id: {server}, {_:rest}'
    event: roleChanged
    set: {role: follower}
    mayPrecedeStart: true
  - line:
      - '["became pre-candidate at term {currentTerm}"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} became pre-candidate at term {currentTerm}'
      - 'became pre-candidate at term {currentTerm}, {_:text}raft_id: {server}, {_:rest}'
    event: roleChanged
    set: {role: preCandidate}
  - line:
      - '["became candidate at term {currentTerm}"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} became candidate at term {currentTerm}'
      - 'became candidate at term {currentTerm}, {_:text}raft_id: {server}, {_:rest}'
    event: roleChanged
    set: {role: candidate}
  - line:
      - '["became leader at term {currentTerm}"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} became leader at term {currentTerm}'
      - 'became leader at term {currentTerm}, {_:text}raft_id: {server}, {_:rest}'
    event: roleChanged
    set: {role: leader}
  - line:
      - '["starting a new election"] [term={before.currentTerm}]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} is starting a new election at term {before.currentTerm}'
      - 'starting a new election, raft_id: {server}, term: {before.currentTerm}'
      - 'starting a new election, term: {before.currentTerm}, raft_id: {server}, {_:rest}'
    event: campaignStarted
  - line:
      - '["stepped down to follower since quorum is not active"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} stepped down to follower since quorum is not active'
    events:
      - event: roleChanged
        set: {role: follower}
      - event: troubleReported
        set: {trouble: quorumLost}

  # Votes. On a pre-vote the term is the voter's.
  - line:
      - '["[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast vote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"] ["msg type"=MsgRequestVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast MsgRequestVote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast vote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}, msg type: MsgRequestVote, {_:text}raft_id: {server}, {_:rest}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast vote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}, raft_id: {server}, {_:text}msg type: MsgRequestVote{_:rest}'
    event: voteGranted
  - line:
      - '["[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}"] ["msg type"=MsgRequestVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected MsgRequestVote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}, msg type: MsgRequestVote, {_:text}raft_id: {server}, {_:rest}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {term}, raft_id: {server}, {_:text}msg type: MsgRequestVote{_:rest}'
    event: voteRefused
  - line:
      - '["[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast vote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}"] ["msg type"=MsgRequestPreVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast MsgRequestPreVote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast vote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}, msg type: MsgRequestPreVote, {_:text}raft_id: {server}, {_:rest}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] cast vote for {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}, raft_id: {server}, {_:text}msg type: MsgRequestPreVote{_:rest}'
    event: preVoteGranted
  - line:
      - '["[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}"] ["msg type"=MsgRequestPreVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected MsgRequestPreVote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}, msg type: MsgRequestPreVote, {_:text}raft_id: {server}, {_:rest}'
      - '[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] rejected vote from {candidate} [logterm: {lastLogTerm}, index: {lastLogIndex}] at term {before.currentTerm}, raft_id: {server}, {_:text}msg type: MsgRequestPreVote{_:rest}'
    event: preVoteRefused
  # An ignored request gets no response, so it is not a vote decision.
  - line:
      - '["[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] ignored vote from {$candidate:word} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}]: lease is not expired"] ["msg type"=MsgRequestVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] ignored MsgRequestVote vote from {$candidate:word} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] at term {_:int}: lease is not expired{_}'
    events:
      - event: messageReceived
        set: {message.type: RequestVoteRequest, message.from: $candidate}
      - event: troubleReported
        set: {trouble: requestIgnored, peer: $candidate}
  - line:
      - '["[logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] ignored vote from {$candidate:word} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}]: lease is not expired"] ["msg type"=MsgRequestPreVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [logterm: {before.lastLogTerm}, index: {before.lastLogIndex}, vote: {before.votedFor:word?}] ignored MsgRequestPreVote vote from {$candidate:word} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] at term {_:int}: lease is not expired{_}'
    events:
      - event: messageReceived
        set: {message.type: PreVoteRequest, message.from: $candidate}
      - event: troubleReported
        set: {trouble: requestIgnored, peer: $candidate}
  - line: '["received votes response"] [term={currentTerm}] [type=MsgRequestVoteResponse] [approvals={_:int}] [rejections={_:int}] [from={message.from}] [vote={message.voteGranted:truth}]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
    event: messageReceived
    set: {message.type: RequestVoteResponse}
  - line: '[region {group:int}] {server} received MsgRequestVoteResponse from {message.from} at term {message.term}'
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: '[region {group:int}] {server} received MsgRequestVoteResponse rejection from {message.from} at term {message.term}'
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  - line: '["received votes response"] [term={currentTerm}] [type=MsgRequestPreVoteResponse] [approvals={_:int}] [rejections={_:int}] [from={message.from}] [vote={message.voteGranted:truth}]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
    event: messageReceived
    set: {message.type: PreVoteResponse}
  - line: '[region {group:int}] {server} received MsgRequestPreVoteResponse from {message.from} at term {currentTerm}'
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: '[region {group:int}] {server} received MsgRequestPreVoteResponse rejection from {message.from} at term {currentTerm}'
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line: '[region {group:int}] {server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent MsgRequestVote request to {message.to} at term {message.term}'
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: '[region {group:int}] {server} [logterm: {message.lastLogTerm}, index: {message.lastLogIndex}] sent MsgRequestPreVote request to {message.to} at term {currentTerm}'
    event: messageSent
    set: {message.type: PreVoteRequest}
  # The recipients are read only for regions with three peers, the usual case.
  - line: '["broadcasting vote request"] [to="[{$one:word}, {$other:word}]"] [log_index={message.lastLogIndex}] [log_term={message.lastLogTerm}] [term={$askedIn}] [type=MsgRequestVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
    events:
      - event: messageSent
        set: {message.type: RequestVoteRequest, message.term: $askedIn, message.to: $one, currentTerm: $askedIn}
      - event: messageSent
        set: {message.type: RequestVoteRequest, message.term: $askedIn, message.to: $other, currentTerm: $askedIn}
  - line: '["broadcasting vote request"] [to={_:text}] [log_index={message.lastLogIndex}] [log_term={message.lastLogTerm}] [term={$askedIn}] [type=MsgRequestVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
    events:
      - event: messageSent
        set: {message.type: RequestVoteRequest, message.term: $askedIn, currentTerm: $askedIn}
  - line: '["broadcasting vote request"] [to="[{$one:word}, {$other:word}]"] [log_index={message.lastLogIndex}] [log_term={message.lastLogTerm}] [term={$askedIn}] [type=MsgRequestPreVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
    events:
      - event: messageSent
        set: {message.type: PreVoteRequest, message.to: $one, currentTerm: $askedIn}
      - event: messageSent
        set: {message.type: PreVoteRequest, message.to: $other, currentTerm: $askedIn}
  - line: '["broadcasting vote request"] [to={_:text}] [log_index={message.lastLogIndex}] [log_term={message.lastLogTerm}] [term={$askedIn}] [type=MsgRequestPreVote]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
    events:
      - event: messageSent
        set: {message.type: PreVoteRequest, currentTerm: $askedIn}

  # Terms in messages.
  - line:
      - '["received a message with higher term from {message.from}"] ["msg type"={message.type:messages}] [message_term={message.term}] [term={before.currentTerm}]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [term: {before.currentTerm}] received a {message.type:messages} message with higher term from {message.from} [term: {message.term}]'
      - 'received a message with higher term from {message.from}, msg type: {message.type:messages}, message_term: {message.term}, term: {before.currentTerm}, {_:text}raft_id: {server}, {_:rest}'
      - 'received a message with higher term from {message.from}, raft_id: {server}, msg type: {message.type:messages}, message_term: {message.term}, term: {before.currentTerm}, from: {_:rest}'
    event: messageReceived
  - line:
      - '["ignored a message with lower term from {message.from}"] ["msg term"={message.term}] ["msg type"={message.type:messages}] [term={currentTerm}]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [term: {currentTerm}] ignored a {message.type:messages} message with lower term from {message.from} [term: {message.term}]'
      - 'ignored a message with lower term from {message.from}, msg term: {message.term}, msg type: {message.type:messages}, term: {currentTerm}, {_:text}raft_id: {server}, {_:rest}'
      - 'ignored a message with lower term from {message.from}, raft_id: {server}, msg term: {message.term}, msg type: {message.type:messages}, term: {currentTerm}, from: {_:rest}'
    event: messageReceived
  - line:
      - '["[term {before.currentTerm}] received MsgTimeoutNow from {message.from} and starts an election to get leadership."]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [term {before.currentTerm}] received MsgTimeoutNow from {message.from} and starts an election to get leadership.'
    event: messageReceived
    set: {message.type: TimeoutNow}
  - line:
      - '["sends MsgTimeoutNow to {message.to} immediately as {_}"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '["sent MsgTimeoutNow to {message.to} after received MsgAppResp"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} sends MsgTimeoutNow to {message.to} immediately as {_}'
      - '[region {group:int}] {server} sent MsgTimeoutNow to {message.to} after received MsgAppResp'
    event: messageSent
    set: {message.type: TimeoutNow}

  # Only a leader is asked to transfer its leadership.
  - line:
      - '["[term {currentTerm}] starts to transfer leadership to {_:int}"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} [term {currentTerm}] starts to transfer leadership to {_:int}'
    event: observed
    set: {after.role: leader}

  # Panics. The leader has an acknowledgement up to the first index, but the log ends at the second. An empty log belongs to a new
  # peer whose first snapshot was wrong, and which had acknowledged nothing.
  - line:
      - '["{detail} [last_index 0], raft_id: {server}, region_id: {group:int}"]{_:rest}'
      - '[region {group:int}] {server} {detail} [last_index 0]'
    event: troubleReported
    set: {trouble: panic}
  - line:
      - '["to_commit {$commit} is out of range [last_index {$last}], raft_id: {server}, region_id: {group:int}"]{_:rest}'
      - '[region {group:int}] {server} to_commit {$commit} is out of range [last_index {$last}]{_}'
      - 'to_commit {$commit} is out of range [last_index {$last}], raft_id: {server}'
      - 'to_commit {$commit} is out of range [last_index {$last}], raft_id: {server}, {_:rest}'
      - '{$commit} is out of range [last_index {$last}], raft_id: {server}'
      - '{$commit} is out of range [last_index {$last}], raft_id: {server}, {_:rest}'
    events:
      - event: observed
        set: {after.commitIndex: $commit, after.lastLogIndex: $last}
      - event: troubleReported
        set: {trouble: panic, index: $commit, count: $commit-$last}
      - event: crash
  - line:
      - '["[region {group:int}] {server} unexpected raft log index: last_index {$last} < applied_index {$applied}"]{_:rest}'
      - '[region {group:int}] {server} unexpected raft log index: last_index {$last} < applied_index {$applied}'
      - '{group:int}] {server} {_:text} unexpected raft log index: lastIndex {$last} < appliedIndex {$applied}'
    event: troubleReported
    set: {trouble: panic, index: $applied, count: $applied-$last}
  - line:
      - '["{detail}, raft_id: {server}, region_id: {group:int}"] [backtrace={_:rest}'
      - '["[region {group:int}] {server} {detail}"] [backtrace={_:rest}'
    event: troubleReported
    set: {trouble: panic}

  # A peer applies an entry twice.
  - line:
      - 'applied({_:int}) is out of range [prev_applied({_:int}), {_:text}raft_id: {server}'
      - 'applied({_:int}) is out of range [prev_applied({_:int}), {_:text}raft_id: {server}, {_:rest}'
    event: troubleReported
    set: {trouble: panic}

  # Other diagnostics.
  - line:
      - '["no leader at term {_:int}; dropping proposal"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} no leader at term {_:int}; dropping proposal'
    event: troubleReported
    set: {trouble: proposalDropped}
  - line:
      - '["no leader at term {_:int}; dropping read index msg"]{_:text}[raft_id={server}]{_:text}[region_id={group:int}]{_:rest}'
      - '[region {group:int}] {server} no leader at term {_:int}; dropping index reading msg'
    event: troubleReported
    set: {trouble: readDropped}

  # A store that cannot start. The line is fatal, and comes before any peer exists.
  - line:
      - '["failed to start node: {detail}"]{_:rest}'
      - '["failed to start raft_server: {detail}"]{_:rest}'
      - '["failed to start server: {detail}"]{_:rest}'
      - '["failed to build server: {detail}"]{_:rest}'
      - '["failed to create kv engine: {detail}"]{_:rest}'
      - '["failed to bootstrap raft_server id: {detail}"]{_:rest}'
    event: troubleReported
    set: {trouble: panic}

  # Qdrant's Raft thread ends, and the process continues without it.
  - line: "Consensus stopped with error: {detail}"
    events:
      - event: troubleReported
        set: {trouble: panic}
      - event: stop
  - line: "{_:text}leader is not established within {_:rest}"
    event: troubleReported
    set: {trouble: leaderUnknown}

  # Known lines without events.
  - line:
      - "{_:text}[raft_id={_:int}]{_:rest}"
      - '["Welcome to TiKV"]{_:rest}'
