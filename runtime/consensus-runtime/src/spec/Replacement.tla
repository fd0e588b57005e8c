---------------------------- MODULE Replacement ----------------------------
(* Why a node that has lost its disk may return from a join point, although *)
(* it has forgotten its votes (docs/adr/0011-known-again.md).               *)
(*                                                                          *)
(* The engine has two rival leaders. Each collects a majority's promises    *)
(* for its epoch, and a majority decides each position. A promise of the    *)
(* lost disk may arrive at any later time.                                  *)
EXTENDS Naturals, Sequences, FiniteSets, Goals

CONSTANTS
    Nodes,      \* nodes 1 and 2 may lead, in the epochs 1 and 2
    Lost,       \* another node, which loses its disk
    IntactMax,  \* how many positions may be decided before that
    LogMax

CONSTANTS       \* the rules
    DecideNoOpFirst,    \* the join point has a position proposed after the request
    JoinAsLearner,      \* its membership lists the node as a learner
    PromisesEnd         \* promises do not outlast a membership

VARIABLES
    log,        \* the decided entries: "command", "demote" or "promote"
    length,     \* how many of them each node has
    epoch,      \* the highest that each node has promised
    elected,    \* the rivals that have a majority's promises
    early,      \* the promise of Lost to rival 2, by the length that it reported
    phase,      \* of Lost: "intact", "lost" or "replaced"
    fresh,      \* the rivals that have decided a position since the loss
    conflict    \* whether a position was decided twice

vars == <<log, length, epoch, elected, early, phase, fresh, conflict>>

Rivals == {1, 2}
Max(numbers) == CHOOSE n \in numbers : \A other \in numbers : other <= n

\* A membership has the position of its entry as its version.
Version(position) == Max({0} \cup {i \in 1..position : log[i] # "command"})
IsLearner(position) == Version(position) > 0 /\ log[Version(position)] = "demote"

MajoritiesOf(voters) == {ns \in SUBSET voters : Cardinality(ns) = Cardinality(voters) \div 2 + 1}
WithLost == MajoritiesOf(Nodes)
WithoutLost == MajoritiesOf(Nodes \ {Lost})
Majorities(position) == IF IsLearner(position) THEN WithoutLost ELSE WithLost

Answers(n, rival) == epoch[n] <= rival /\ (n = Lost => phase # "lost")

-----------------------------------------------------------------------------
(* The engine *)

\* Code: ProtocolCore
PromiseEarly ==
    /\ phase = "intact" /\ early = {}
    /\ early' = {[length |-> length[Lost], version |-> Version(length[2])]}
    /\ epoch' = [epoch EXCEPT ![Lost] = 2, ![2] = 2]
    /\ UNCHANGED <<log, length, elected, phase, fresh, conflict>>

\* The rival learns the longest log among `asked` and the early promise. If that
\* has another membership, it must ask again.
\* Code: ProtocolCore
Elect(rival, asked, promises) ==
    LET learned == Max({length[n] : n \in asked} \cup {each.length : each \in promises})
        version == Version(length[rival])
    IN  /\ rival \in asked /\ \A n \in asked : Answers(n, rival)
        /\ PromisesEnd => \A each \in promises : each.version = version
        /\ epoch' = [n \in Nodes |-> IF n \in asked THEN rival ELSE epoch[n]]
        /\ length' = [length EXCEPT ![rival] = learned]
        /\ elected' = IF Version(learned) = version THEN elected \cup {rival} ELSE elected
        /\ UNCHANGED <<log, early, phase, fresh, conflict>>

Campaign(rival) ==
    /\ rival \notin elected
    /\ \E ns \in Majorities(length[rival]) :
        \/ Elect(rival, ns, {})
        \/ rival = 2 /\ Lost \in ns /\ early # {} /\ Elect(rival, ns \ {Lost}, early)

\* Code: ProtocolCore MembershipConfirmation
Decide(rival, entry) ==
    LET position == length[rival] + 1
    IN  /\ rival \in elected /\ position <= IF phase = "intact" THEN IntactMax ELSE LogMax
        /\ entry = "demote" => ~IsLearner(position - 1)
        /\ entry = "promote" => IsLearner(position - 1) /\ phase # "lost"
        /\ \E ns \in Majorities(position - 1) :
            /\ rival \in ns /\ \A n \in ns : Answers(n, rival)
            /\ epoch' = [n \in Nodes |-> IF n \in ns THEN rival ELSE epoch[n]]
            /\ length' = [n \in Nodes |-> IF n \in ns THEN position ELSE length[n]]
        /\ log' = Append(log, entry)
        /\ conflict' = (position <= Len(log))
        /\ fresh' = IF phase = "lost" THEN fresh \cup {rival} ELSE {}
        /\ UNCHANGED <<elected, early, phase>>

-----------------------------------------------------------------------------
(* The replacement *)

Lose ==
    /\ phase = "intact" /\ phase' = "lost"
    /\ length' = [length EXCEPT ![Lost] = 0]
    /\ epoch' = [epoch EXCEPT ![Lost] = 0]
    /\ UNCHANGED <<log, elected, early, fresh, conflict>>

\* The node starts with a snapshot of a leader, and with that leader's epoch.
\* Code: JoinPoint.take JoinPoint.requireLearner JoinPoint.completeIn
Join(rival) ==
    /\ phase = "lost" /\ phase' = "replaced"
    /\ rival \in elected
    /\ \E snapshot \in 1..length[rival] :
        /\ DecideNoOpFirst => rival \in fresh /\ snapshot = length[rival]
        /\ JoinAsLearner => IsLearner(snapshot)
        /\ length' = [length EXCEPT ![Lost] = snapshot]
    /\ epoch' = [epoch EXCEPT ![Lost] = rival]
    /\ fresh' = {}
    /\ UNCHANGED <<log, elected, early, conflict>>

-----------------------------------------------------------------------------
Init ==
    /\ log = <<>> /\ length = [n \in Nodes |-> 0] /\ epoch = [n \in Nodes |-> 1]
    /\ elected = {1} /\ early = {} /\ phase = "intact" /\ fresh = {} /\ conflict = FALSE

Next ==
    \/ PromiseEarly \/ Lose
    \/ \E rival \in Rivals :
        \/ Campaign(rival) \/ Join(rival)
        \/ \E entry \in {"command", "demote", "promote"} : Decide(rival, entry)

DecisionsStay == ~conflict

Goals ==
    /\ Goal("a write", \E i \in DOMAIN log : log[i] = "command")
    /\ Goal("a write with the replacement as a voter",
            phase = "replaced" /\ length[Lost] > Version(length[Lost])
                /\ Version(length[Lost]) > 0 /\ ~IsLearner(length[Lost]))
=============================================================================
