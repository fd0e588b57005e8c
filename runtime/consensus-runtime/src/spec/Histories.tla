----------------------------- MODULE Histories -----------------------------
(* How nodes found a history, join one, and refuse the nodes of another     *)
(* (docs/adr/0032-histories.md), while an operator makes mistakes.          *)
(*                                                                          *)
(* A step involves any nodes that can reach each other, so all others may   *)
(* be down or cut off. The engine is a majority that decides one write. The *)
(* boot handshake compares only incarnations here; Boots has the rest.      *)
EXTENDS Naturals, FiniteSets, Goals

CONSTANTS
    Machines,   \* 12 is the machine of node 2 at site 1; sites share a manifest
    FirstList,  \* the voters in the manifest; only these nodes run at first
    Upgraded,   \* machines that hold a write from a build without histories
    Lists,      \* the voters that the operator may list later
    Rule,       \* the FoundingRule: "majority" or "all"
    Outages,    \* when a survey may miss nodes:
                \* "always", "after a warning" or "before an act"
    Acts,       \* what the operator may do
    ActsMax

CONSTANTS       \* the rules
    CompareHistories,       \* only peers with the same history get a pass
    CompareWithInherited,   \* an inherited history must not contradict a founded one
    StoreBeforePass,        \* a node first stores all that the peer knows of it
    PassEndsWithNews,       \* a pass lasts only until the node learns more
    HearBeforeFounding,     \* a node founds nothing while it hears of a history
    HeedWarnings,           \* once it has heard of one, a majority is too few
    HeedAccusers,           \* it joins none in which any node knows it by another storage
    KeepFounders,           \* the stored founders replace the configured list
    RefuseMisled,           \* a misled node talks only to peers whose logs have added it
    BelieveRecordedBoot     \* a verdict counts only from the recorded boot of a peer

VARIABLES
    disk,       \* what each machine has stored
    list,       \* the voters that it was started with; {} until it is started
    initial,    \* the voters that its engine was given at the start
    passes,     \* the pairs of running nodes that have greeted each other
    decided,    \* how many first writes were acknowledged, each by other nodes
    swapped,    \* whether addresses lead to the other site too
    acts        \* how often the operator has acted

vars == <<disk, list, initial, passes, decided, swapped, acts>>

Id(m) == m % 10
Site(m) == m \div 10
Ids(ms) == {Id(m) : m \in ms}
IsMajority(ids, voters) == 2 * Cardinality(ids \cap voters) > Cardinality(voters)

-----------------------------------------------------------------------------
(* Storages and histories *)

Founded(voters, storages) == [voters |-> voters, storages |-> storages, inherited |-> FALSE]
NoHistory == Founded({}, {})

EmptyDisk(wipes) ==
    [wipes   |-> wipes,
     history |-> NoHistory,
     warned  |-> FALSE,
     peers   |-> {},        \* the storages that the boot handshake has recorded
     stopped |-> FALSE,     \* for good, by a peer's verdict
     writes  |-> {},
     members |-> {}]        \* voters and learners, once the log has a membership

Storage(m) == <<m, disk[m].wipes>>
HistoryOf(m) == disk[m].history
HasHistory(m) == HistoryOf(m) # NoHistory

\* Code: History.knowsOtherwise
KnowsOtherwise(storages, s) == s \notin storages /\ \E t \in storages : Id(t[1]) = Id(s[1])

\* Code: History.contradicts
Contradicts(h, g) == ~g.inherited /\ \E s \in g.storages : KnowsOtherwise(h.storages, s)

\* Code: History.isSameAs
IsSame(h, g) ==
    LET areFounded == ~h.inherited /\ ~g.inherited
    IN  /\ h.storages \cap g.storages # {}
        /\ areFounded \/ CompareWithInherited => ~Contradicts(h, g) /\ ~Contradicts(g, h)
        /\ areFounded => h.voters = g.voters

\* Code: History.mergedWith
Merged(h, g) ==
    IF CompareHistories /\ StoreBeforePass /\ IsSame(h, g)
    THEN [h EXCEPT !.storages = @ \cup g.storages, !.inherited = @ \/ g.inherited]
    ELSE h

\* Code: HistoryStore.inherit
Started(m, d, voters) ==
    IF d.history = NoHistory /\ d.peers # {}
    THEN [d EXCEPT !.history =
             [Founded(voters, d.peers \cup {<<m, d.wipes>>}) EXCEPT !.inherited = TRUE]]
    ELSE d

-----------------------------------------------------------------------------
(* Who hears whom *)

Runs(m) == list[m] # {} /\ ~disk[m].stopped
Reaches(m, p) == Id(p) # Id(m) /\ (swapped \/ Site(p) = Site(m)) /\ Runs(m) /\ Runs(p)
Reachable(m) == {p \in Machines : Reaches(m, p)}

\* A node hears at most one machine under each ID.
Audiences(m) == {ms \in SUBSET Reachable(m) : Cardinality(Ids(ms)) = Cardinality(ms)}

Surveys(m) ==
    IF \/ Outages = "always"
       \/ Outages = "after a warning" /\ disk[m].warned
       \/ Outages = "before an act" /\ acts = 0
    THEN Audiences(m)
    ELSE {Reachable(m)}

Voters(m) == IF disk[m].members = {} THEN initial[m] ELSE HistoryOf(m).voters
Members(m) == IF disk[m].members = {} THEN initial[m] ELSE disk[m].members

\* Code: MemberList.isMisled
IsMisled(m) ==
    /\ RefuseMisled /\ Voters(m) # HistoryOf(m).voters
    /\ HistoryOf(m).inherited => Id(m) \in Voters(m)

\* Code: HistoryHandshake.listsPeer
ListsPeer(m, p) == Id(p) \in Members(m) /\ ~IsMisled(m)

\* Whether the boot handshake's messages pass between two nodes.
\* Code: Passes.admit
HavePasses(m, p) == {m, p} \in passes

\* Whether the engine of m gets the messages of p.
\* Code: Contact.judge BootHandshake.isRecordedBoot
Admits(m, p) ==
    /\ HavePasses(m, p) /\ Storage(p) \in disk[m].peers
    /\ IsMisled(p) => Id(p) \in disk[m].members
    /\ IsMisled(m) => Id(m) \in disk[p].members

Talk(m, p) == Admits(m, p) /\ Admits(p, m)

PassesWithout(m) == {pair \in passes : m \notin pair}

\* The passes that are left when m has learned more of its history.
\* Code: Contact.cannotConflict
PassesAfterNews(m) ==
    IF PassEndsWithNews /\ ~HistoryOf(m).inherited THEN PassesWithout(m) ELSE passes

-----------------------------------------------------------------------------
(* A node without a history *)

\* A warning means nothing once the node has a history.
Adopt(m, h) == disk' = [disk EXCEPT ![m].history = h, ![m].warned = FALSE]

\* Code: Bootstrap.holdsEngine
DecidesAlone(m) == list[m] = {Id(m)}

\* Code: Bootstrap.found Bootstrap.isEnough Bootstrap.isWarnedAlone
Found(m, heard) ==
    LET fresh    == {p \in heard : ~HasHistory(p)}
        founders == {m} \cup {p \in fresh : list[p] = list[m]}
        warned   == HeedWarnings /\ \E p \in fresh \cup {m} : disk[p].warned
    IN  /\ HearBeforeFounding => fresh = heard
        /\ HeedWarnings /\ DecidesAlone(m) => ~disk[m].warned
        /\ IF Rule = "all" \/ warned
           THEN Ids(founders) = list[m]
           ELSE IsMajority(Ids(founders), list[m])
        /\ Adopt(m, Founded(list[m], {Storage(p) : p \in founders}))

\* Code: Bootstrap.isAccused
Invites(p, m, heard) ==
    /\ HasHistory(p) /\ ListsPeer(p, m) /\ ~DecidesAlone(m)
    /\ \A q \in IF HeedAccusers THEN heard ELSE {p} :
          IsSame(HistoryOf(p), HistoryOf(q)) => ~KnowsOtherwise(HistoryOf(q).storages, Storage(m))

\* Code: Bootstrap.join History.joinedBy
Join(m, heard) ==
    \E p \in heard :
        LET h   == HistoryOf(p)
            own == IF h.inherited \/ Id(m) \in h.voters THEN {Storage(m)} ELSE {}
        IN  /\ Invites(p, m, heard)
            /\ Adopt(m, [h EXCEPT !.storages = @ \cup own])

\* The node waits, or stops with Amnesia until it is started again.
\* Code: Bootstrap.join HistoryRecord.warned
BeWarned(m, heard) ==
    /\ \E p \in heard : HasHistory(p)
    /\ \A p \in heard : ~Invites(p, m, heard)
    /\ disk' = [disk EXCEPT ![m].warned = TRUE]

\* Code: Bootstrap.advance
Survey(m) ==
    /\ Runs(m) /\ ~HasHistory(m)
    /\ \E heard \in Surveys(m) : Found(m, heard) \/ Join(m, heard) \/ BeWarned(m, heard)
    /\ UNCHANGED <<list, initial, passes, decided, swapped, acts>>

-----------------------------------------------------------------------------
(* Nodes with a history *)

\* One hello of p reaches m.
\* Code: HistoryHandshake.learn
Learn(m, p) ==
    /\ Reaches(m, p) /\ HasHistory(m) /\ HasHistory(p)
    /\ disk' = [disk EXCEPT ![m].history = Merged(@, HistoryOf(p))]
    /\ disk' # disk
    /\ passes' = PassesAfterNews(m)
    /\ UNCHANGED <<list, initial, decided, swapped, acts>>

Disputes(m, p) == KnowsOtherwise(disk[m].peers, Storage(p))

\* Hellos travel both ways, and neither node has more to store. Each then records
\* the other's boot, unless it knows that ID by another storage.
\* Code: Contact.judge Passes.grant BootHandshake.onIntroduction
Greet(m, p) ==
    LET h == HistoryOf(m)
        g == HistoryOf(p)
        Peers(a, b) == disk[a].peers \cup IF Disputes(a, b) THEN {} ELSE {Storage(b)}
    IN  /\ m < p /\ Reaches(m, p) /\ HasHistory(m) /\ HasHistory(p) /\ ~HavePasses(m, p)
        /\ CompareHistories => IsSame(h, g) /\ Merged(h, g) = h /\ Merged(g, h) = g
        /\ passes' = passes \cup {{m, p}}
        /\ disk' = [disk EXCEPT ![m].peers = Peers(m, p), ![p].peers = Peers(p, m)]
        /\ UNCHANGED <<list, initial, decided, swapped, acts>>

\* Node p tells m that it has lost its data.
\* Code: BootHandshake.onAck BootHandshake.stopAsLost
Stop(m, p) ==
    /\ HavePasses(m, p) /\ Disputes(p, m)
    /\ BelieveRecordedBoot => ~Disputes(m, p)
    /\ disk' = [disk EXCEPT ![m].stopped = TRUE]
    /\ passes' = PassesWithout(m)
    /\ UNCHANGED <<list, initial, decided, swapped, acts>>

\* A majority that knows no write elects m, and acknowledges one.
\* Code: HistoryGate.admits CoreLoop.accepts
Decide(m) ==
    /\ Runs(m) /\ HasHistory(m) /\ Id(m) \in Voters(m) /\ disk[m].writes = {}
    /\ \E others \in SUBSET {p \in Reachable(m) : Talk(m, p) /\ disk[p].writes = {}} :
        /\ IsMajority(Ids(others \cup {m}), Voters(m))
        /\ disk' = [p \in Machines |->
               IF p \in others \cup {m} THEN [disk[p] EXCEPT !.writes = {decided + 1}] ELSE disk[p]]
    /\ decided' = decided + 1
    /\ UNCHANGED <<list, initial, passes, swapped, acts>>

\* Node m sends its log to p, whether or not it hears the answer.
\* Code: HistoryGate.admits CoreLoop.accepts
Replicate(m, p) ==
    /\ Admits(p, m) /\ Id(p) \in Members(m)
    /\ disk' = [disk EXCEPT ![p].writes = @ \cup disk[m].writes,
                            ![p].members = @ \cup disk[m].members]
    /\ UNCHANGED <<list, initial, passes, decided, swapped, acts>>

\* Starts m on the disk d, with a list of voters.
\* Code: HistoryGate.open MemberList.initial
Start(m, d, voters) ==
    /\ disk' = [disk EXCEPT ![m] = Started(m, d, voters)]
    /\ list' = [list EXCEPT ![m] = voters]
    /\ initial' = [initial EXCEPT ![m] =
                      IF KeepFounders /\ d.history # NoHistory THEN d.history.voters ELSE voters]
    /\ passes' = PassesWithout(m)
    /\ UNCHANGED <<decided, swapped>>

\* Any other restart only ends passes, and so allows nothing new.
\* Code: HistoryGate.open
Restart(m) ==
    /\ Runs(m) /\ HasHistory(m) /\ initial[m] # HistoryOf(m).voters
    /\ Start(m, disk[m], list[m]) /\ UNCHANGED acts

-----------------------------------------------------------------------------
(* The operator *)

Act(name) == name \in Acts /\ acts < ActsMax /\ acts' = acts + 1

IsKnownToAll(m) == \A p \in Machines : HasHistory(p) => Storage(m) \in HistoryOf(p).storages

Wipe(m) ==
    /\ Act("wipe") \/ (Act("wipe a founder") /\ decided > 0 /\ IsKnownToAll(m))
    /\ Runs(m) /\ Start(m, EmptyDisk(disk[m].wipes + 1), list[m])

\* Starts a node with another list. Only "edit early" does that to a node that
\* is still looking for a history.
Edit(m) ==
    /\ (Act("edit") /\ decided > 0 /\ (HasHistory(m) \/ list[m] = {})) \/ Act("edit early")
    /\ \E voters \in Lists \ {list[m]} : Id(m) \in voters /\ Start(m, disk[m], voters)

\* Adds all other nodes as learners, at a node that has the write.
AddLearners(m) ==
    /\ Act("add") /\ Runs(m) /\ disk[m].writes # {} /\ disk[m].members = {}
    /\ disk' = [disk EXCEPT ![m].members = Ids(Machines)]
    /\ UNCHANGED <<list, initial, passes, decided, swapped>>

\* The sites get each other's addresses: once both are in use, or at any time.
Swap ==
    /\ (Act("swap") /\ decided > 1) \/ Act("swap early")
    /\ ~swapped /\ swapped' = TRUE
    /\ UNCHANGED <<disk, list, initial, passes, decided>>

-----------------------------------------------------------------------------
FirstDisk(m) ==
    IF m \in Upgraded
    THEN [EmptyDisk(0) EXCEPT !.writes = {1}, !.peers = {<<p, 0>> : p \in Upgraded \ {m}}]
    ELSE EmptyDisk(0)

Init ==
    /\ list = [m \in Machines |-> IF Id(m) \in FirstList THEN FirstList ELSE {}]
    /\ disk = [m \in Machines |-> Started(m, FirstDisk(m), list[m])]
    /\ initial = list
    /\ decided = IF Upgraded = {} THEN 0 ELSE 1
    /\ passes = {} /\ swapped = FALSE /\ acts = 0

Next ==
    \/ \E m \in Machines : Survey(m) \/ Decide(m) \/ Restart(m)
    \/ \E m, p \in Machines : Learn(m, p) \/ Greet(m, p) \/ Stop(m, p) \/ Replicate(m, p)
    \/ \E m \in Machines : Wipe(m) \/ Edit(m) \/ AddLearners(m)
    \/ Swap

-----------------------------------------------------------------------------
(* Invariants *)

\* No node gets the writes of two histories. It would lose one, or diverge.
HistoriesStayApart == \A m \in Machines : Cardinality(disk[m].writes) <= 1

\* No second history acknowledges a write. Only some models promise that.
OneHistory == decided <= 1

\* No node whose disk was never wiped stops for good.
IntactNodesRun == \A m \in Machines : disk[m].stopped => disk[m].wipes > 0

Goals ==
    /\ Goal("a write", decided > 0)
    /\ Goal("a write at all nodes", \A m \in Machines : disk[m].writes = {1})
    /\ Goal("two histories with writes", decided > 1 /\ acts > 0)
    /\ Goal("a warned node", \E m \in Machines : disk[m].warned)
=============================================================================
