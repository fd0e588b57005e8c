------------------------------- MODULE Moves -------------------------------
(* How the replicas of a group follow a plan that names their nodes         *)
(* (docs/adr/0041-namespaces.md).                                           *)
(*                                                                          *)
(* The engine is a membership that changes atomically. A node acts on what  *)
(* it has read earlier, and its requests may arrive at any later time.      *)
EXTENDS Naturals, FiniteSets, Goals

CONSTANTS
    Nodes,
    Plans,      \* the sets of nodes that the operator may choose; all have the same size
    First,      \* the plan at the beginning
    PlansMax,
    WipesMax,
    MayDelete,
    VersionMax

CONSTANTS       \* the rules
    ConfirmBeforeDelete, \* a node deletes its replica only if the group says that it has left
    NameTheVersion,      \* a change takes effect only on the members that it is based on
    PromoteOnlySelf,     \* no other node makes a learner a voter
    LeaveBeforeJoin,     \* a voter without a replica leaves the group before it joins again
    RemoveOnlySurplus,   \* a voter that is not swapped leaves only once all planned nodes vote
    GroupEndsItself,     \* without force, the name is free only after the group has ended
    EndAlone,            \* a group ends at its only member
    AskAfterBoot         \* a node that starts serves only after it has asked a peer

VARIABLES
    plan,
    members,    \* the voters, the learners and the version
    stores,     \* the nodes that have a replica
    seen,       \* for each node, the plan and the members that its present step has read
    changes,    \* the requested changes
    joins,      \* the nodes that have ever asked to join
    phase,      \* of the name: "listed", "ending", "deleted" or "created again"
    ended,      \* the nodes whose replica has stopped for good
    down,       \* the nodes that were stopped before a forced deletion, and have not started
    \* Only the invariants, and the limits of the model, read the following.
    wiped,      \* the voters that have lost their disk, and have not left since
    plans,
    wipes

moves == <<plan, members, stores, seen, changes, joins, wiped, plans, wipes>>
life == <<phase, ended, down>>

Idle == [plan |-> {}, ending |-> FALSE,
         members |-> [voters |-> {}, learners |-> {}, version |-> 0]]
All(m) == m.voters \cup m.learners
IsBusy(n) == seen[n] # Idle
IsActing(n) == IsBusy(n) /\ ~seen[n].ending
CanDecide == 2 * Cardinality((members.voters \cap stores) \ (ended \cup down))
                > Cardinality(members.voters)
End(n) == seen' = [seen EXCEPT ![n] = Idle]

Request(n, voters, learners) ==
    /\ changes' = changes \cup
        {[voters |-> voters, learners |-> learners, version |-> seen[n].members.version]}
    /\ End(n)
    /\ UNCHANGED <<plan, members, stores, joins, wiped, plans, wipes>>

\* Code: MoveStep.run MemberChanges.onAsk
Read(n) ==
    /\ ~IsBusy(n)
    /\ seen' = [seen EXCEPT ![n] =
        [plan |-> plan, ending |-> phase # "listed", members |-> members]]
    /\ UNCHANGED <<plan, members, stores, changes, joins, wiped, plans, wipes>>

\* Code: MoveStep.next
Delete(n) ==
    /\ IsActing(n) /\ n \in stores
    /\ IF ConfirmBeforeDelete THEN n \notin All(seen[n].members) ELSE n \notin seen[n].plan
    /\ stores' = stores \ {n}
    /\ End(n)
    /\ UNCHANGED <<plan, members, changes, joins, wiped, plans, wipes>>

\* Code: MoveStep.leave
Leave(n) ==
    /\ IsActing(n) /\ n \notin stores /\ n \in All(seen[n].members)
    /\ Request(n, seen[n].members.voters \ {n}, seen[n].members.learners \ {n})

\* Code: MoveStep.join
AskToJoin(n) ==
    /\ IsActing(n) /\ n \notin stores /\ n \in seen[n].plan
    /\ joins' = joins \cup {n}
    /\ UNCHANGED <<plan, members, stores, seen, changes, wiped, plans, wipes>>

\* Code: MemberChanges.onJoin
Admit(n) ==
    /\ n \in joins /\ n \notin All(members) /\ members.version < VersionMax
    /\ members' = [members EXCEPT !.learners = @ \cup {n}, !.version = @ + 1]
    /\ UNCHANGED <<plan, stores, seen, changes, joins, wiped, plans, wipes>>

\* Code: GroupNode.requestJoin
Store(n) ==
    /\ IsActing(n) /\ n \notin stores /\ n \in joins /\ n \in seen[n].plan
    /\ IF LeaveBeforeJoin
       THEN n \notin All(seen[n].members) /\ n \in members.learners
       ELSE n \in All(members)
    /\ stores' = stores \cup {n}
    /\ End(n)
    /\ UNCHANGED <<plan, members, changes, joins, wiped, plans, wipes>>

\* Code: MoveStep.promote
Promote(n, learner) ==
    LET m == seen[n].members
        surplus == IF Cardinality(m.voters) < Cardinality(First) THEN {} ELSE m.voters \ seen[n].plan
    IN  /\ IsActing(n) /\ (PromoteOnlySelf => n = learner)
        /\ learner \in m.learners \cap seen[n].plan \cap stores
        /\ \E leaving \in IF surplus = {} THEN {{}} ELSE {{old} : old \in surplus} :
            Request(n, (m.voters \ leaving) \cup {learner}, m.learners \ {learner})

\* Code: MoveStep.tidy
Tidy(n) ==
    LET m == seen[n].members
        wanted == seen[n].plan
        voters == IF RemoveOnlySurplus /\ ~(wanted \subseteq m.voters)
                  THEN m.voters ELSE m.voters \cap wanted
    IN  /\ IsActing(n) /\ n \in m.voters \cap stores
        /\ <<voters, m.learners \cap wanted>> # <<m.voters, m.learners>>
        /\ Request(n, voters, m.learners \cap wanted)

\* A step also ends by a timeout, or by a crash.
Abandon(n) ==
    /\ IsBusy(n) /\ End(n)
    /\ UNCHANGED <<plan, members, stores, changes, joins, wiped, plans, wipes>>

\* Code: MemberChanges.onChange
Change(c) ==
    /\ members.version < VersionMax /\ (NameTheVersion => c.version = members.version)
    /\ members' = [c EXCEPT !.version = members.version + 1]
    /\ changes' = IF NameTheVersion THEN {} ELSE changes \ {c}
    /\ wiped' = wiped \cap c.voters
    /\ UNCHANGED <<plan, stores, seen, joins, plans, wipes>>

Replan ==
    /\ plans < PlansMax /\ plans' = plans + 1
    /\ plan' \in Plans \ {plan}
    /\ UNCHANGED <<members, stores, seen, changes, joins, wiped, wipes>>

Wipe(n) ==
    /\ wipes < WipesMax /\ wipes' = wipes + 1 /\ n \in stores \cap members.voters
    /\ stores' = stores \ {n} /\ wiped' = wiped \cup {n}
    /\ End(n)
    /\ UNCHANGED <<plan, members, changes, joins, plans>>

\* Code: MoveStep.shrinkOrStop
Shrink(n) ==
    /\ seen[n].ending /\ n \in seen[n].members.voters \cap stores /\ All(seen[n].members) # {n}
    /\ Request(n, {n}, {})

\* Code: MoveStep.shrinkOrStop
Stop(n) ==
    /\ seen[n].ending /\ n \in seen[n].members.voters \cap stores
    /\ EndAlone => All(seen[n].members) = {n}
    /\ ended' = ended \cup {n} /\ UNCHANGED <<phase, down>>

\* Code: MoveStep.end
FreeName ==
    /\ phase = "ending" /\ (GroupEndsItself => ended # {})
    /\ phase' = "deleted" /\ UNCHANGED <<ended, down>>

AskToEnd == MayDelete /\ phase = "listed" /\ phase' = "ending" /\ UNCHANGED <<ended, down>>

\* The operator vouches that no replica runs out of reach.
Force ==
    /\ MayDelete /\ phase = "listed"
    /\ phase' = "deleted" /\ down' = Nodes /\ UNCHANGED ended

Boot(n) ==
    /\ n \in down /\ down' = down \ {n}
    /\ ended' = IF AskAfterBoot THEN ended \cup {n} ELSE ended
    /\ UNCHANGED phase

CreateAgain == phase = "deleted" /\ phase' = "created again" /\ UNCHANGED <<ended, down>>

-----------------------------------------------------------------------------
Init ==
    /\ plan = First /\ stores = First /\ seen = [n \in Nodes |-> Idle]
    /\ members = [voters |-> First, learners |-> {}, version |-> 0]
    /\ changes = {} /\ joins = {} /\ wiped = {} /\ plans = 0 /\ wipes = 0
    /\ phase = "listed" /\ ended = {} /\ down = {}

Move ==
    \/ Replan
    \/ \E c \in changes : Change(c)
    \/ \E n \in Nodes :
        \/ Read(n) \/ Delete(n) \/ Leave(n) \/ AskToJoin(n) \/ Admit(n) \/ Store(n)
        \/ Tidy(n) \/ Shrink(n) \/ Abandon(n) \/ Wipe(n)
        \/ \E learner \in Nodes : Promote(n, learner)

Next ==
    \/ down = {} /\ (ended = {} \/ CanDecide) /\ Move /\ UNCHANGED life
    \/ /\ AskToEnd \/ FreeName \/ Force \/ CreateAgain \/ \E n \in Nodes : Stop(n) \/ Boot(n)
       /\ UNCHANGED moves

\* The model lets two nodes have a step under way at a time, and two changes be.
Bounded == Cardinality({n \in Nodes : IsBusy(n)}) <= 2 /\ Cardinality(changes) <= 2

\* A voter has all that it has accepted, unless it has lost its disk, and then it has nothing.
VotersRemember == members.voters \ stores = wiped

\* Only a lost disk takes a replica away without another in its place.
ReplicasStay == phase = "listed" => Cardinality(members.voters) + wipes >= Cardinality(First)

\* No two groups serve under one name.
OneServes == phase = "created again" => ~CanDecide

Goals ==
    /\ Goal("an end during a move", phase = "created again" /\ ended = members.voters /\ ended # First)
    /\ Goal("a finished move", members.voters # First /\ members.voters = plan /\ stores = plan)
    /\ Goal("a replaced disk", wipes > 0 /\ wiped = {} /\ members.voters = plan)
=============================================================================
