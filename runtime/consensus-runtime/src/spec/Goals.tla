------------------------------- MODULE Goals -------------------------------
(* Invariants also hold in a model in which nothing happens. So each module *)
(* has goals, such as a decided write, and TLC prints those that it reaches. *)
LOCAL INSTANCE TLC

ASSUME TLCSet(1, {})

\* Always true. Prints the name in the first state that meets the condition.
Goal(name, condition) ==
    IF name \notin TLCGet(1) /\ condition
    THEN TLCSet(1, TLCGet(1) \cup {name}) /\ PrintT(<<"reached", name>>)
    ELSE TRUE
=============================================================================
