------------------------------- MODULE Climb -------------------------------
(* A climber needs a rope for a leap, and can otherwise only go up one step at a time. *)
EXTENDS Naturals
VARIABLES height, rope, rests

vars == <<height, rope, rests>>
Init == height = 0 /\ rope = FALSE /\ rests = 0

Rest == rests < 40 /\ rests' = rests + 1 /\ UNCHANGED <<height, rope>>
Tie == ~rope /\ rope' = TRUE /\ UNCHANGED <<height, rests>>
Step == height < 2 /\ height' = height + 1 /\ UNCHANGED <<rope, rests>>
Leap == height = 2 /\ height' = 9 /\ UNCHANGED <<rope, rests>>
Next == Rest \/ Tie \/ Step \/ Leap

(* Takes every detour first, so that breadth-first search prints a long behavior. *)
Slowly == Rest \/ (rests = 40 /\ Tie) \/ (rope /\ (Step \/ Leap))
Spec == Init /\ [][Slowly]_vars /\ WF_vars(Slowly)

Low == height < 9
Gentle == [][height' <= height + 1]_vars
Returns == <>[](height = 0)
Roped == height > 0 => rope
Rested == height' > height => rests >= 2
=============================================================================
