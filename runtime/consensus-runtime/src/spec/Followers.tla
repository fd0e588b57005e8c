----------------------------- MODULE Followers -----------------------------
(* Why a follower may confirm a read, and commit an entry, before its       *)
(* leader has heard from a quorum (docs/adr/0058-one-round-trip.md).        *)
(*                                                                          *)
(* The engine has an ordered log, and an election is one step. What a       *)
(* leader has sent may arrive at any later time. Reads are an invariant: in *)
(* each state, any read index that could be confirmed must be fresh. A read *)
(* that lasts longer meets only higher epochs and higher indexes.           *)
EXTENDS Naturals, Sequences, FiniteSets, Goals

CONSTANTS
    Nodes,
    Memberships,    \* their sequence; each has its quorums to elect and to commit
    SlowDisks,      \* the nodes that sync in a step of their own, and may crash
    IsForked,       \* whether the logs begin as in figure 8 of the Raft paper
    HasCommands,    \* whether the first leader appends commands, besides memberships
    EpochMax,
    LogMax          \* the length up to which the first leader appends

CONSTANTS       \* the rules
    ReadAboveEarly,     \* a read index covers every early commit
    LeaderSyncsFirst,   \* an early commit covers only what the leader has synced
    FollowerSyncsFirst, \* a follower commits early only what it has synced
    OnlyLeaderTells,    \* followers learn no commit from each other
    SettleBeforeEarly,  \* a leader commits an entry of its own before any early commit
    SettleBeforeRead,   \* and before it gives any read index
    FreshWitnesses,     \* a witness is in the epoch after the read has begun
    PairIsQuorum,       \* two nodes count only if they are a quorum
    LeadersMembers      \* a follower counts by the leader's membership

VARIABLES
    epoch,      \* of each node
    log,        \* of each node; an entry has its epoch, and the membership from there on
    disk,       \* the log that each node has after a crash
    terms,      \* for each epoch, its leader, and what that has sent and committed
    taken,      \* the longest log that any node has taken as committed
    isLost      \* whether a leader or a commit has contradicted it

vars == <<epoch, log, disk, terms, taken, isLost>>

Max(numbers) == CHOOSE n \in numbers : \A other \in numbers : other <= n
Prefix(entries, length) == SubSeq(entries, 1, length)
Extends(long, short) == Len(short) <= Len(long) /\ Prefix(long, Len(short)) = short
Entry(e, m) == [epoch |-> e, members |-> m]
Last(entries) == IF entries = <<>> THEN Entry(1, 1) ELSE entries[Len(entries)]

AtLeast(count, voters) == {ns \in SUBSET Nodes : Cardinality(ns \cap voters) >= count}
Quorums(voters, toElect, toCommit) == [elect |-> AtLeast(toElect, voters), commit |-> AtLeast(toCommit, voters)]
Both(one, other) == [elect |-> one.elect \cap other.elect, commit |-> one.commit \cap other.commit]
Three == <<Quorums(1..3, 2, 2)>>
Five == <<Quorums(1..5, 3, 3)>>
Flexible == <<Quorums(1..4, 3, 2)>>
Joint == LET new == Quorums({1, 2, 4}, 2, 2) IN <<Three[1], Both(Three[1], new), new>>

MembersOf(entries) == Memberships[Last(entries).members]
Term(n, entries, first) ==
    [leader |-> n, isAlive |-> TRUE, sent |-> entries, first |-> first, commit |-> 0, early |-> [m \in Nodes |-> 0]]
Leads(e) == terms[e].isAlive /\ epoch[terms[e].leader] = e
CanCommit(e, ns) == ns \in MembersOf(terms[e].sent).commit
HasCommitted(e) == terms[e].commit >= terms[e].first
HasNoChange(e) == Last(Prefix(terms[e].sent, terms[e].commit)).members = Last(terms[e].sent).members
Holders(e, i) == {n \in Nodes : epoch[n] = e /\ Extends(disk[n], Prefix(terms[e].sent, i))}

Write(n, entries) ==
    /\ log' = [log EXCEPT ![n] = entries]
    /\ disk' = IF n \in SlowDisks THEN disk ELSE [disk EXCEPT ![n] = entries]

Take(entries) ==
    /\ taken' = IF Len(entries) > Len(taken) THEN entries ELSE taken
    /\ isLost' = ~(Extends(entries, taken) \/ Extends(taken, entries))

-----------------------------------------------------------------------------
(* The engine *)

\* Code: ProtocolCore
Propose ==
    LET sent == terms[1].sent
        current == Last(sent).members
        next == IF current < Len(Memberships) /\ HasNoChange(1) THEN {current + 1} ELSE {}
    IN  /\ Leads(1) /\ Len(sent) < LogMax
        /\ \E m \in (IF HasCommands THEN {current} ELSE {}) \cup next :
            /\ terms' = [terms EXCEPT ![1].sent = Append(sent, Entry(1, m))]
            /\ Write(1, Append(sent, Entry(1, m)))
        /\ UNCHANGED <<epoch, taken, isLost>>

Receive(e, n) ==
    /\ n # terms[e].leader /\ epoch[n] <= e /\ (epoch[n] < e => disk[n] = log[n])
    /\ \E i \in 1..Len(terms[e].sent) :
        ~Extends(log[n], Prefix(terms[e].sent, i)) /\ Write(n, Prefix(terms[e].sent, i))
    /\ epoch' = [epoch EXCEPT ![n] = e]
    /\ UNCHANGED <<terms, taken, isLost>>

Commit(e) ==
    /\ Leads(e)
    /\ \E i \in Max({terms[e].first, terms[e].commit + 1})..Len(terms[e].sent) :
        /\ CanCommit(e, Holders(e, i))
        /\ terms' = [terms EXCEPT ![e].commit = i]
        /\ Take(Prefix(terms[e].sent, i))
    /\ UNCHANGED <<epoch, log, disk>>

Sync(n) == disk[n] # log[n] /\ disk' = [disk EXCEPT ![n] = log[n]] /\ UNCHANGED <<epoch, log, terms, taken, isLost>>

Crash(n) ==
    /\ disk[n] # log[n] /\ log' = [log EXCEPT ![n] = disk[n]]
    /\ terms' = [e \in DOMAIN terms |-> [terms[e] EXCEPT !.isAlive = @ /\ terms[e].leader # n]]
    /\ UNCHANGED <<epoch, disk, taken, isLost>>

IsNewest(n, m) ==
    \/ Last(log[n]).epoch > Last(log[m]).epoch
    \/ Last(log[n]).epoch = Last(log[m]).epoch /\ Len(log[n]) >= Len(log[m])

Elect(n) ==
    LET e == Len(terms) + 1
        entries == Append(log[n], Entry(e, Last(log[n]).members))
        quorums == MembersOf(log[n]).elect
    IN  /\ e <= EpochMax
        /\ \E ns \in quorums :
            /\ n \in ns /\ \A m \in ns : ns \ {m} \notin quorums /\ IsNewest(n, m) /\ disk[m] = log[m]
            /\ epoch' = [m \in Nodes |-> IF m \in ns THEN e ELSE epoch[m]]
        /\ terms' = Append(terms, Term(n, entries, Len(entries)))
        /\ Write(n, entries)
        /\ isLost' = ~Extends(log[n], taken)
        /\ UNCHANGED taken

-----------------------------------------------------------------------------
(* Early commits *)

\* Code: WaitingFollowers.sendEarlyCommits WaitingFollowers.earlyCommitFor
Tell(e, n) ==
    LET leader == terms[e].leader
        upTo == Len(IF LeaderSyncsFirst THEN disk[leader] ELSE log[leader])
    IN  /\ Leads(e) /\ n # leader /\ HasNoChange(e)
        /\ SettleBeforeEarly => HasCommitted(e)
        /\ PairIsQuorum => CanCommit(e, {leader, n})
        /\ upTo > Max({terms[e].commit, terms[e].early[n]})
        /\ terms' = [terms EXCEPT ![e].early[n] = upTo]
        /\ UNCHANGED <<epoch, log, disk, taken, isLost>>

\* Code: EarlyCommit.positionFor
CommitEarly(e, n) ==
    /\ epoch[n] = e
    /\ \E i \in (Len(taken) + 1)..Len(terms[e].sent) :
        /\ \/ /\ i <= terms[e].early[n]
              /\ Extends(IF FollowerSyncsFirst THEN disk[n] ELSE log[n], Prefix(terms[e].sent, i))
           \/ ~OnlyLeaderTells /\ i >= terms[e].first /\ CanCommit(e, Holders(e, i) \ {terms[e].leader})
        /\ Take(Prefix(terms[e].sent, i))
    /\ UNCHANGED <<epoch, log, disk, terms>>

-----------------------------------------------------------------------------
(* Reads *)

\* Code: WaitingFollowers.readIndex
ReadIndex(e) == Max({terms[e].commit} \cup IF ReadAboveEarly THEN {terms[e].early[n] : n \in Nodes} ELSE {})

\* The leader's own round, and a read that it confirms at once, have such witnesses too.
\* Code: WaitingFollowers.onRead ForwardedReads.onUnconfirmed ForwardedReads.release
IsConfirmed(e) ==
    LET witnesses == {n \in Nodes : FreshWitnesses => epoch[n] <= e}
    IN  /\ Leads(e) /\ (SettleBeforeRead => HasCommitted(e))
        /\ \/ CanCommit(e, witnesses)
           \/ ~PairIsQuorum /\ Cardinality(witnesses) > 1
           \/ ~LeadersMembers /\ \E n \in witnesses : witnesses \in MembersOf(log[n]).commit

-----------------------------------------------------------------------------
Init ==
    /\ log = IF IsForked THEN <<<<Entry(1, 1), Entry(3, 1)>>, <<Entry(2, 1)>>, <<>>>> ELSE [n \in Nodes |-> <<>>]
    /\ disk = log /\ taken = <<>> /\ isLost = FALSE
    /\ IF IsForked
       THEN /\ epoch = <<3, 2, 3>>
            /\ terms = <<Term(1, Prefix(log[1], 1), 1), Term(2, log[2], 1), Term(1, log[1], 2)>>
       ELSE epoch = [n \in Nodes |-> 1] /\ terms = <<Term(1, <<>>, 0)>>

Next ==
    /\ ~isLost
    /\ \/ Propose
       \/ \E n \in Nodes : Sync(n) \/ Crash(n) \/ Elect(n)
       \/ \E e \in DOMAIN terms : Commit(e) \/ \E n \in Nodes : Receive(e, n) \/ Tell(e, n) \/ CommitEarly(e, n)

CommitsStay == ~isLost

ReadsAreFresh == \A e \in DOMAIN terms : IsConfirmed(e) => ReadIndex(e) >= Len(taken)

Goals ==
    /\ Goal("a follower ahead of every leader", \A e \in DOMAIN terms : terms[e].commit < Len(taken))
    /\ Goal("a read at a later leader", Len(terms) = EpochMax /\ IsConfirmed(EpochMax))
    /\ Goal("a commit under the last members", Len(Memberships) > 1 /\ Last(taken).members = Len(Memberships))
=============================================================================
