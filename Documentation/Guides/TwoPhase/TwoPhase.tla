------------------------------ MODULE TwoPhase ------------------------------
(* Two-phase commit with a bug: a participant that has voted yes may still give up. *)
EXTENDS Naturals
CONSTANT Participants
VARIABLES phase, votes, decision, network, work

vars == <<phase, votes, decision, network, work>>

Init ==
    /\ phase = [p \in Participants |-> "working"]
    /\ work = [p \in Participants |-> 0]
    /\ votes = {} /\ decision = "none" /\ network = {}

Work(p) ==
    /\ phase[p] = "working" /\ work[p] < 30
    /\ work' = [work EXCEPT ![p] = @ + 1]
    /\ UNCHANGED <<phase, votes, decision, network>>

Prepare(p) ==
    /\ phase[p] = "working" /\ work[p] > 0
    /\ phase' = [phase EXCEPT ![p] = "prepared"]
    /\ network' = network \cup {[type |-> "Yes", from |-> p]}
    /\ UNCHANGED <<votes, decision, work>>

GiveUp(p) ==
    /\ phase[p] \in {"working", "prepared"}
    /\ phase' = [phase EXCEPT ![p] = "aborted"]
    /\ UNCHANGED <<votes, decision, network, work>>

Count(p) ==
    /\ [type |-> "Yes", from |-> p] \in network
    /\ votes' = votes \cup {p}
    /\ network' = network \ {[type |-> "Yes", from |-> p]}
    /\ UNCHANGED <<phase, decision, work>>

Decide ==
    /\ decision = "none" /\ votes = Participants
    /\ decision' = "commit"
    /\ UNCHANGED <<phase, votes, network, work>>

Commit(p) ==
    /\ phase[p] = "prepared" /\ decision = "commit"
    /\ phase' = [phase EXCEPT ![p] = "committed"]
    /\ UNCHANGED <<votes, decision, network, work>>

Next == Decide \/ \E p \in Participants : Work(p) \/ Prepare(p) \/ GiveUp(p) \/ Count(p) \/ Commit(p)

Agreement == \A p, q \in Participants : ~(phase[p] = "committed" /\ phase[q] = "aborted")
=============================================================================
