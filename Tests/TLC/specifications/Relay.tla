------------------------------- MODULE Relay -------------------------------
(* Runners leave a bench and run laps. TLC calls every step Next, because a clock ticks beside each action. *)
EXTENDS Naturals, Sequences, TLC
VARIABLES laps, bench, clock

Init == laps = [r \in {"a", "b"} |-> 0] /\ bench = {"a", "b"} /\ clock = 0
Leave(r) == bench' = bench \ {r} /\ UNCHANGED laps
Run(r) == r \notin bench /\ laps' = [laps EXCEPT ![r] = @ + 1] /\ UNCHANGED bench
Next == ((\E r \in bench : Leave(r)) \/ (\E r \in DOMAIN laps : Run(r))) /\ clock' = clock + 1

Fresh(r) == laps[r] < 3
Fit == /\ clock >= 0
       /\ \A r \in {"b"} : Fresh(r)
Ranked == <<1, 2, 3>>[laps["b"] + 1] > 0
Watched == Assert(laps["b"] < 3, <<"b is tired at", clock>>) /\ Next
Timed == Ranked /\ Next

(* Makes the runner a go first, so that breadth-first search prints a long behavior. *)
Detour == laps["b"] > 0 => laps["a"] > 3
=============================================================================
