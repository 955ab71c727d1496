---- MODULE M_TTrace_17 ----
_next == i = Len(_TETrace)

trace ==
    <<
    ([currentTerm |-> (n1 :> 1 @@ n2 :> 1), state |-> [n1 |-> "Follower", n2 |-> "Follower"], votedFor |-> (n1 :> Nil @@ n2 :> Nil), log |-> (n1 :> <<>> @@ n2 :> <<>>), commitIndex |-> (n1 :> 0 @@ n2 :> 0), nextIndex |-> (n1 :> (n1 :> 1 @@ n2 :> 1) @@ n2 :> (n1 :> 1 @@ n2 :> 1)), messages |-> <<>>]),
    ([currentTerm |-> (n1 :> 2 @@ n2 :> 1), state |-> [n1 |-> "Candidate", n2 |-> "Follower"], votedFor |-> (n1 :> n1 @@ n2 :> Nil), log |-> (n1 :> <<>> @@ n2 :> <<>>), commitIndex |-> (n1 :> 0 @@ n2 :> 0), nextIndex |-> (n1 :> (n1 :> 1 @@ n2 :> 1) @@ n2 :> (n1 :> 1 @@ n2 :> 1)), messages |-> ([mtype |-> RequestVoteRequest, mterm |-> 2, mlastLogTerm |-> 0, mlastLogIndex |-> 0, msource |-> n1, mdest |-> n2] :> 1)]),
    ([currentTerm |-> (n1 :> 2 @@ n2 :> 1), state |-> [n1 |-> "Leader", n2 |-> "Follower"], votedFor |-> (n1 :> n1 @@ n2 :> Nil), log |-> (n1 :> <<[term |-> 2, value |-> {1..3}]>> @@ n2 :> <<>>), commitIndex |-> (n1 :> 1 @@ n2 :> 0), nextIndex |-> (n1 :> (n1 :> 1 @@ n2 :> 1) @@ n2 :> (n1 :> 1 @@ n2 :> 1)), messages |-> ([mtype |-> AppendEntriesRequest, mterm |-> 2, mprevLogIndex |-> 0, mprevLogTerm |-> 0, mentries |-> <<[term |-> 2, value |-> {1..3}]>>, mcommitIndex |-> 0, msource |-> n1, mdest |-> n2] :> 1)])
    >>
----
