mapping: jraft
title: SOFAJRaft 1.3 in Nacos, Seata and others, log of the class NodeImpl in any layout
tested: publicLogs
companions: true

lines:
  - text: "{time:date} {_}Node <{group:text}/{server:text}> {message}"
  - text: "{time:date} {_}Candidate node <{group:text}/{server:text}> {message}"
  # Lines that name no node; Nacos writes one file per server. Only the level may precede the message, so that a collector's time
  # and pod are still recognized.
  - text: "{time:date} {_:levels} Save raft meta, {message}"
  - text: "{time:date} {_:levels} Another peer {message}"
  - text: "{time:date} {_:levels} Fail to issue RPC {message}"
  - text: "{time:date} {_:levels} Fail to truncateSuffix {message}"
  - text: "{time:date} {_:levels} This Raft event changes : {message}"
  - text: "{time:date} {_:levels} start to close old {message}"
  - text: "{_}Node <{group:text}/{server:text}> {message}"

messages:
  - text: "Node <{group:text}/{server:text}> {message}"
  - text: "Candidate node <{group:text}/{server:text}> {message}"

servers:
  file: one

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # A container that is created again has another host name, and keeps its log.
  mixesClusters: true

tables:
  levels: {INFO: true, WARN: true, ERROR: true, DEBUG: true}

rules:
  # Members with an index, a priority or a learner's suffix are spelled differently from their servers' own names.
  - line:
      - "init, term={currentTerm}, lastLogId=LogId [index={after.lastLogIndex}, term={after.lastLogTerm}], conf={_}:{_:int}:{_:rest}"
      - "init, term={currentTerm}, lastLogId=LogId [index={after.lastLogIndex}, term={after.lastLogTerm}], conf={_}/learner{_:rest}"
    event: start
  - line: "init, term={$term}, lastLogId=LogId [index={$index}, term={$last}], conf={voters:[word]}, oldConf=."
    events:
      - event: start
        set: {currentTerm: $term, after.lastLogIndex: $index, after.lastLogTerm: $last}
      - event: configurationInUse
  - line: "init, term={currentTerm}, lastLogId=LogId [index={after.lastLogIndex}, term={after.lastLogTerm}], {_:rest}"
    event: start
  # A node that cannot load its storage gives up before it logs its state.
  - line:
      - "initLogStorage failed."
      - "initMetaStorage failed."
      - "initSnapshotStorage failed."
      - "is initialized with inconsistent log, status={detail}"
    events:
      - event: start
      - event: troubleReported
        set: {trouble: panic}
      - event: crash
  # An operator called resetPeers, which replaces the configuration outside of Raft.
  - line: "set peers from {_:rest}"
    event: troubleReported
    set: {trouble: membershipForced}

  - line: "shutdown, currTerm={_:rest}"
    event: stop
  # The vote may be logged before it is durable. Only Nacos names the group in the path.
  - line: "path={_}/protocol/raft/{group}/meta-data, term={currentTerm}, votedFor={votedFor:text?}, cost time={_:rest}"
    event: observed

  # Nacos logs this to a separate file, protocol-raft.log, which names no server. Its terms would be held against those of a cluster
  # that was re-created meanwhile.
  - line: "RaftEvent{{groupId='{group}', {_:rest}"

  # Roles. A candidate logs its line before it increments its term.
  - line: "term {currentTerm} start preVote."
    event: roleChanged
    set: {role: preCandidate}
  - line: "start vote and grant vote self, term={before.currentTerm}."
    event: campaignStarted
  - line:
      - "become leader of group, term={currentTerm}, conf={_}:{_:int}:{_:rest}"
      - "become leader of group, term={currentTerm}, conf={_}/learner{_:rest}"
    event: roleChanged
    set: {role: leader}
  - line: "become leader of group, term={$led}, conf={voters:[word]}, oldConf=."
    events:
      - event: roleChanged
        set: {currentTerm: $led, role: leader}
      - event: configurationInUse
  - line: "become leader of group, term={currentTerm}, {_:rest}"
    event: roleChanged
    set: {role: leader}
  - line: "steps down when alive nodes don't satisfy quorum, term={currentTerm}, {detail}, conf={_:rest}"
    events:
      - event: observed
        set: {after.role: leader}
      - event: troubleReported
        set: {trouble: quorumMissing}
      - event: roleChanged
        set: {role: follower}
  - line: "term {currentTerm} steps down when election reaching vote timeout: {_:rest}"
    event: roleChanged
    set: {role: follower}
  - line: "stepDown, term={before.currentTerm}, newTerm={_:int}, {_:rest}"
    event: roleChanged
    set: {role: follower}
  - line:
      - "can't do preVote as it is {detail}"
      - "can't do electSelf as it is {detail}"
    events:
      - event: roleChanged
        set: {role: follower}
      - event: troubleReported
        set: {trouble: notVoter}

  # Votes. A pre-vote proposes a term that may never begin.
  - line: "received PreVoteRequest from {candidate:text}, term={_:int}, currTerm={before.currentTerm}, granted=true, requestLastLogId=LogId [index={lastLogIndex}, term={lastLogTerm}], lastLogId=LogId [index={before.lastLogIndex}, term={before.lastLogTerm}]."
    event: preVoteGranted
  - line: "received PreVoteRequest from {candidate:text}, term={_:int}, currTerm={before.currentTerm}, granted=false, requestLastLogId=LogId [index={lastLogIndex}, term={lastLogTerm}], lastLogId=LogId [index={before.lastLogIndex}, term={before.lastLogTerm}]."
    event: preVoteRefused
  - line: "ignore PreVoteRequest from {candidate:text}, term={_:int}, currTerm={before.currentTerm}, because the leader {before.leader:text}'s lease is still valid."
    event: preVoteRefused
  - line: "ignore PreVoteRequest from {peer:text} as it is {detail}"
    event: troubleReported
    set: {trouble: notVoter}
  - line: "received PreVoteResponse from {message.from:text}, term={_:int}, granted=true."
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: "received PreVoteResponse from {message.from:text}, term={_:int}, granted=false."
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}
  - line:
      - "received RequestVoteRequest from {message.from:text}, term={message.term}, currTerm={before.currentTerm}."
      - "ignore RequestVoteRequest from {message.from:text}, term={message.term}, currTerm={before.currentTerm}."
    event: messageReceived
    set: {message.type: RequestVoteRequest}

  # AppendEntries requests that fail the consistency check or come from a stale leader.
  - line: "reject term_unmatched AppendEntriesRequest from {message.from:text}, term={message.term}, prevLogIndex={message.prevLogIndex}, prevLogTerm={message.prevLogTerm}, localPrevLogTerm={_:int}, lastLogIndex={after.lastLogIndex}, entriesSize={message.count}."
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
  - line: "ignore stale AppendEntriesRequest from {message.from:text}, term={message.term}, currTerm={currentTerm}."
    event: messageReceived
    set: {message.type: AppendEntriesRequest}

  - line: "received TimeoutNowRequest from {message.from:text}, term={message.term}."
    event: messageReceived
    set: {message.type: TimeoutNow}
  - line: "received InstallSnapshotRequest from {message.from:text}, lastIncludedLogIndex={message.lastIncludedIndex}, lastIncludedLogTerm={message.lastIncludedTerm}, lastLogId={_:rest}"
    event: messageReceived
    set: {message.type: InstallSnapshotRequest}

  # JRaft itself detects two leaders in one term; the line does not name the group.
  - line: "{message.from:text} declares that it is the leader at term {$term} which was occupied by leader {after.leader:text}."
    event: messageReceived
    set: {message.type: AppendEntriesRequest, message.term: $term, currentTerm: $term}

  # Diagnostics.
  - line:
      - "PreVote to {peer:text} error: {detail}"
      - "RequestVote to {peer:text} error: {detail}"
      - "to {peer:text}, consecutiveErrorTimes={count}, error={detail}, groupId={group}"
      - "to {peer:text}, consecutiveErrorTimes={count}, error={detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # A failed truncation leaves conflicting entries in the log.
  - line: ["{_:int} in data path: {_}/protocol/raft/{group}/log.", "{_:int} in data path: {_:rest}"]
    event: troubleReported
    set: {trouble: diskFailed}
  - line:
      - "append [{_:text}] failed, status={detail}"
      - "got error: Error [type=ERROR_TYPE_LOG, status={detail}"
      - "got error: Error [type=ERROR_TYPE_META, status={detail}"
    event: troubleReported
    set: {trouble: diskFailed}

  # Nacos 1.4 first elects a leader with its older protocol, in naming-raft.log. That election has terms of its own.
  - line: "raft protocol!!!"

  # Known lines without events, which identify the library.
  - line:
      - "target priority value has changed from: {_:rest}"
      - "ignore PreVoteRequest from {_:rest}"
      - "path={_:rest}"
