----------------------------- MODULE SmallRaft -----------------------------
\* Raft's elections and replication, with one planted bug: HandleVoteRequest
\* does not ask whether the candidate's log is UpToDate.
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS Server, Value, Nil
VARIABLES currentTerm, state, votedFor, log, commitIndex, votesGranted, nextIndex, matchIndex, messages

progress == <<nextIndex, matchIndex>>

Lesser(a, b) == IF a < b THEN a ELSE b
Greater(a, b) == IF a > b THEN a ELSE b
IsMajority(servers) == 2 * Cardinality(servers) > Cardinality(Server)
TermAt(s, index) == IF index = 0 THEN 0 ELSE log[s][index].term
FinalTerm(s) == TermAt(s, Len(log[s]))

\* The network is a bag: it maps a message to the number of its copies in flight.
Put(bag, m) == IF m \in DOMAIN bag THEN [bag EXCEPT ![m] = @ + 1] ELSE bag @@ (m :> 1)
Take(bag, m) == IF bag[m] > 1 THEN [bag EXCEPT ![m] = @ - 1] ELSE [n \in DOMAIN bag \ {m} |-> bag[n]]
Header(kind, s, peer) == [mtype |-> kind, mterm |-> currentTerm[s], msource |-> s, mdest |-> peer]
Inbox(s) == {m \in DOMAIN messages : m.mdest = s}
Ready(s, kind) == {m \in Inbox(s) : m.mtype = kind /\ m.mterm = currentTerm[s]}
Answer(m, kind, body) == messages' = Put(Take(messages, m), Header(kind, m.mdest, m.msource) @@ body)
Ask(s, peer, kind, body) ==
    /\ s # peer
    /\ \A m \in DOMAIN messages : {m.msource, m.mdest} = {s, peer} => m.mterm # currentTerm[s]
    /\ messages' = Put(messages, Header(kind, s, peer) @@ body)

Init ==
    /\ currentTerm = [s \in Server |-> 0]
    /\ state = [s \in Server |-> "Follower"]
    /\ votedFor = [s \in Server |-> Nil]
    /\ log = [s \in Server |-> <<>>]
    /\ commitIndex = [s \in Server |-> 0]
    /\ votesGranted = [s \in Server |-> {}]
    /\ nextIndex = [s \in Server |-> [peer \in Server |-> 1]]
    /\ matchIndex = [s \in Server |-> [peer \in Server |-> 0]]
    /\ messages = <<>>

Timeout(s) ==
    /\ state[s] # "Leader"
    /\ currentTerm' = [currentTerm EXCEPT ![s] = @ + 1]
    /\ state' = [state EXCEPT ![s] = "Candidate"]
    /\ votedFor' = [votedFor EXCEPT ![s] = s]
    /\ votesGranted' = [votesGranted EXCEPT ![s] = {s}]
    /\ UNCHANGED <<log, commitIndex, progress, messages>>

RequestVote(s, peer) ==
    /\ state[s] = "Candidate" /\ peer \notin votesGranted[s]
    /\ Ask(s, peer, "RequestVoteRequest", [mlastLogIndex |-> Len(log[s]), mlastLogTerm |-> FinalTerm(s)])
    /\ UNCHANGED <<currentTerm, state, votedFor, log, commitIndex, votesGranted, progress>>

\* The message stays in flight, for its handler.
UpdateTerm(s) == \E m \in Inbox(s) :
    /\ m.mterm > currentTerm[s]
    /\ currentTerm' = [currentTerm EXCEPT ![s] = m.mterm]
    /\ state' = [state EXCEPT ![s] = "Follower"]
    /\ votedFor' = [votedFor EXCEPT ![s] = Nil]
    /\ UNCHANGED <<log, commitIndex, votesGranted, progress, messages>>

UpToDate(m, s) ==
    IF m.mlastLogTerm = FinalTerm(s) THEN m.mlastLogIndex >= Len(log[s]) ELSE m.mlastLogTerm > FinalTerm(s)

HandleVoteRequest(s) == \E m \in Ready(s, "RequestVoteRequest") :
    LET yes == votedFor[s] \in {Nil, m.msource} \* The bug: /\ UpToDate(m, s) is missing.
    IN  /\ votedFor' = [votedFor EXCEPT ![s] = IF yes THEN m.msource ELSE @]
        /\ Answer(m, "RequestVoteResponse", [mvoteGranted |-> yes])
        /\ UNCHANGED <<currentTerm, state, log, commitIndex, votesGranted, progress>>

HandleVoteResponse(s) == \E m \in Ready(s, "RequestVoteResponse") :
    /\ votesGranted' = [votesGranted EXCEPT ![s] = IF m.mvoteGranted THEN @ \cup {m.msource} ELSE @]
    /\ messages' = Take(messages, m)
    /\ UNCHANGED <<currentTerm, state, votedFor, log, commitIndex, progress>>

BecomeLeader(s) ==
    /\ state[s] = "Candidate" /\ IsMajority(votesGranted[s])
    /\ state' = [state EXCEPT ![s] = "Leader"]
    /\ nextIndex' = [nextIndex EXCEPT ![s] = [peer \in Server |-> Len(log[s]) + 1]]
    /\ matchIndex' = [matchIndex EXCEPT ![s] = [peer \in Server |-> 0]]
    /\ UNCHANGED <<currentTerm, votedFor, log, commitIndex, votesGranted, messages>>

ClientRequest(s, v) ==
    /\ state[s] = "Leader" /\ FinalTerm(s) < currentTerm[s]
    /\ log' = [log EXCEPT ![s] = Append(@, [term |-> currentTerm[s], value |-> v])]
    /\ UNCHANGED <<currentTerm, state, votedFor, commitIndex, votesGranted, progress, messages>>

AppendEntries(s, peer) ==
    /\ state[s] = "Leader"
    /\ LET before == nextIndex[s][peer] - 1
       IN  Ask(s, peer, "AppendEntriesRequest",
               [mprevLogIndex |-> before, mprevLogTerm |-> TermAt(s, before), mcommitIndex |-> commitIndex[s],
                mentries |-> SubSeq(log[s], before + 1, Lesser(before + 1, Len(log[s])))])
    /\ UNCHANGED <<currentTerm, state, votedFor, log, commitIndex, votesGranted, progress>>

HandleAppendRequest(s) == \E m \in Ready(s, "AppendEntriesRequest") :
    LET fits == m.mprevLogIndex <= Len(log[s]) /\ TermAt(s, m.mprevLogIndex) = m.mprevLogTerm
        last == m.mprevLogIndex + Len(m.mentries)
        new == m.mentries # <<>> /\ (last > Len(log[s]) \/ TermAt(s, last) # m.mentries[1].term)
    IN  /\ state' = [state EXCEPT ![s] = "Follower"]
        /\ log' = [log EXCEPT ![s] = IF fits /\ new THEN SubSeq(@, 1, m.mprevLogIndex) \o m.mentries ELSE @]
        /\ commitIndex' = [commitIndex EXCEPT ![s] = IF fits THEN Greater(@, Lesser(m.mcommitIndex, last)) ELSE @]
        /\ Answer(m, "AppendEntriesResponse", [msuccess |-> fits, mmatchIndex |-> IF fits THEN last ELSE 0])
        /\ UNCHANGED <<currentTerm, votedFor, votesGranted, progress>>

HandleAppendResponse(s) == \E m \in Ready(s, "AppendEntriesResponse") :
    /\ nextIndex' = [nextIndex EXCEPT ![s][m.msource] = IF m.msuccess THEN m.mmatchIndex + 1 ELSE Greater(@ - 1, 1)]
    /\ matchIndex' = [matchIndex EXCEPT ![s][m.msource] = Greater(@, m.mmatchIndex)]
    /\ messages' = Take(messages, m)
    /\ UNCHANGED <<currentTerm, state, votedFor, log, commitIndex, votesGranted>>

AdvanceCommitIndex(s) == \E index \in commitIndex[s] + 1 .. Len(log[s]) :
    /\ state[s] = "Leader" /\ TermAt(s, index) = currentTerm[s]
    /\ IsMajority({peer \in Server : peer = s \/ matchIndex[s][peer] >= index})
    /\ commitIndex' = [commitIndex EXCEPT ![s] = index]
    /\ UNCHANGED <<currentTerm, state, votedFor, log, votesGranted, progress, messages>>

DropStale(s) == \E m \in Inbox(s) :
    /\ m.mterm < currentTerm[s]
    /\ messages' = Take(messages, m)
    /\ UNCHANGED <<currentTerm, state, votedFor, log, commitIndex, votesGranted, progress>>

Next == \E s \in Server :
    \/ Timeout(s) \/ UpdateTerm(s) \/ HandleVoteRequest(s) \/ HandleVoteResponse(s) \/ BecomeLeader(s)
    \/ HandleAppendRequest(s) \/ HandleAppendResponse(s) \/ AdvanceCommitIndex(s) \/ DropStale(s)
    \/ \E peer \in Server : RequestVote(s, peer) \/ AppendEntries(s, peer)
    \/ \E v \in Value : ClientRequest(s, v)

LeaderHasCommittedEntries == \A leader, s \in Server :
    state[leader] = "Leader" /\ currentTerm[leader] >= currentTerm[s] =>
        \A index \in 1 .. commitIndex[s] : index <= Len(log[leader]) /\ log[leader][index] = log[s][index]

\* Keeps a simulation from spending all its steps on timeouts.
FewElections == \A s \in Server : currentTerm[s] <= 1 + TLCGet("level") \div 30
=============================================================================
