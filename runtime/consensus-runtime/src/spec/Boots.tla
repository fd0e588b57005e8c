------------------------------- MODULE Boots -------------------------------
(* How peers detect that a node's disk was wiped or rolled back, and accept *)
(* its replacement (docs/adr/0011-known-again.md).                          *)
(*                                                                          *)
(* One node suffers the operator's acts. Its peers keep their disks, but    *)
(* may restart. The engine is a node that stores a vote, and sends it.      *)
EXTENDS Naturals, Sequences, FiniteSets, Goals

CONSTANTS
    Peers,
    Acts,       \* what the operator may do
    BootsMax,
    VotesMax

CONSTANTS       \* the rules
    WaitForAck,         \* a node sends only to peers that have acknowledged its boot
    SaveBeforeAck,      \* a peer acknowledges a boot only once it is durable
    CompareBoots,       \* the node must remember the boot that the peer knows
    CompareBootIds,     \* by its ID, not only by its number
    CompareRecords,     \* its log must have the records that it has reported
    WaitForMajority,    \* a new incarnation needs a majority's acknowledgements
    ReplaceOnlyEarlier, \* a replacement confirms only boots of lower positions
    BelieveRecordedBoot \* a verdict counts only from the recorded boot of a peer

VARIABLES
    disk,       \* the node's storage
    copy,       \* the operator's copy of it; NoDisk if there is none
    boot,       \* the present boot, with the records that it began with
    knownTo,    \* the peers that have acknowledged it
    recorded,   \* for each peer, the node's latest boot in its memory
    saved,      \* and on its disk
    \* Only the invariants, and the limits of the model, read the following.
    votes,      \* how many votes were cast
    told,       \* for each peer, the votes that were sent to it
    reported,   \* and those of them that a report in its memory covers
    kept,       \* and those that a report on its disk covers
    isIntact,   \* whether the node has kept its disk
    speakers    \* the incarnations that have sent votes, apart from replacements

peerVars == <<recorded, saved, reported, kept>>
voteVars == <<votes, told, speakers>>
vars == <<disk, copy, boot, knownTo, peerVars, voteVars, isIntact>>

\* Boots are numbered in their order, which stands for random IDs. An incarnation
\* has the ID of its first boot, and a replacement also has that as its position.
NoBoot == [id |-> 0, incarnation |-> 0, position |-> 0, number |-> 0, records |-> 0]

NewDisk(id) ==
    [incarnation |-> id, position |-> 0, boots |-> <<>>, log |-> {}, snapshot |-> {},
     established |-> FALSE, lost |-> FALSE]

NoDisk == NewDisk(0)

\* Code: BootHandshake.begin KnownBoots.recordBoot
BootOf(d, id) ==
    [id |-> id, incarnation |-> d.incarnation, position |-> d.position,
     number |-> Len(d.boots) + 1, records |-> Cardinality(d.log)]

Start(d) ==
    /\ boot.id < BootsMax
    /\ boot' = BootOf(d, boot.id + 1)
    /\ disk' = [d EXCEPT !.boots = Append(@, boot.id + 1)]
    /\ knownTo' = {}
    /\ UNCHANGED <<copy, peerVars, voteVars>>

\* Code: BootHandshake.begin
Restart == "restart" \in Acts /\ ~disk.lost /\ Start(disk) /\ UNCHANGED isIntact

-----------------------------------------------------------------------------
(* The handshake *)

\* Code: KnownBoots.isOwnBoot
IsOwn(b) ==
    /\ b.incarnation = disk.incarnation
    /\ b.number <= Len(disk.boots)
    /\ CompareBootIds => disk.boots[b.number] = b.id
    /\ CompareRecords => b.records <= boot.records

\* Code: KnownBoots.hasReplaced
HasReplaced(b) ==
    /\ b.incarnation # disk.incarnation
    /\ IF ReplaceOnlyEarlier THEN b.position < disk.position ELSE disk.position > 0

\* Code: BootHandshake.onAck
Confirms(b) == b = NoBoot \/ IsOwn(b) \/ HasReplaced(b) \/ ~CompareBoots

\* The peer records this boot, if the node confirms the one that it knew.
\* Code: BootHandshake.introduce BootHandshake.onIntroduction
Introduce(p) ==
    /\ ~disk.lost /\ recorded[p].id # boot.id /\ Confirms(recorded[p])
    /\ recorded' = [recorded EXCEPT ![p] = boot]
    /\ UNCHANGED <<disk, copy, boot, knownTo, saved, reported, kept, voteVars, isIntact>>

\* Code: BootHandshake.save
Save(p) ==
    /\ saved' = [saved EXCEPT ![p] = recorded[p]]
    /\ kept' = [kept EXCEPT ![p] = reported[p]]
    /\ UNCHANGED <<disk, copy, boot, knownTo, recorded, reported, voteVars, isIntact>>

\* Code: BootHandshake.saved BootHandshake.checkEstablished
Acknowledge(p) ==
    /\ ~disk.lost /\ recorded[p].id = boot.id
    /\ SaveBeforeAck => saved[p].id = boot.id
    /\ knownTo' = knownTo \cup {p}
    /\ disk' = [disk EXCEPT !.established =
                   @ \/ Cardinality(knownTo') >= (Cardinality(Peers) + 1) \div 2]
    /\ UNCHANGED <<copy, boot, peerVars, voteVars, isIntact>>

\* Code: BootHandshake.onAck BootHandshake.stopAsLost
Stop(p) ==
    /\ recorded[p].id # boot.id /\ ~Confirms(recorded[p])
    /\ disk' = [disk EXCEPT !.lost = TRUE]
    /\ UNCHANGED <<copy, boot, knownTo, peerVars, voteVars, isIntact>>

\* Code: BootHandshake.onTick
Report(p) ==
    /\ "copy" \in Acts      \* otherwise a report changes nothing
    /\ ~disk.lost /\ p \in knownTo /\ recorded[p].id = boot.id
    /\ recorded' = [recorded EXCEPT ![p].records = Cardinality(disk.log)]
    /\ reported' = [reported EXCEPT ![p] = @ \cup (told[p] \cap disk.log)]
    /\ UNCHANGED <<disk, copy, boot, knownTo, saved, kept, voteVars, isIntact>>

\* Code: BootHandshake.begin KnownBoots.decode
RestartPeer(p) ==
    /\ "restart peers" \in Acts
    /\ recorded' = [recorded EXCEPT ![p] = saved[p]]
    /\ reported' = [reported EXCEPT ![p] = kept[p]]
    /\ UNCHANGED <<disk, copy, boot, knownTo, saved, kept, voteVars, isIntact>>

\* Code: BootHandshake.maySendTo
MaySendTo(p) ==
    /\ ~disk.lost
    /\ WaitForAck => p \in knownTo
    /\ WaitForMajority => disk.established

\* Code: Outbox BootHandshake.maySendTo
Vote(p) ==
    LET vote == [number |-> votes + 1, boot |-> boot.id]
    IN  /\ MaySendTo(p) /\ votes < VotesMax
        /\ votes' = votes + 1
        /\ disk' = [disk EXCEPT !.log = @ \cup {vote}]
        /\ told' = [told EXCEPT ![p] = @ \cup {vote}]
        /\ speakers' = speakers \cup IF disk.position = 0 THEN {disk.incarnation} ELSE {}
        /\ UNCHANGED <<copy, boot, knownTo, peerVars, isIntact>>

-----------------------------------------------------------------------------
(* The operator *)

\* A replacement confirms all storages of lower positions, even those that ran
\* after it. So the operator must not touch it before the peers have recorded it.
MayTouch == disk.position > 0 => \A p \in Peers : saved[p].position >= disk.position

Wipe == "wipe" \in Acts /\ MayTouch /\ Start(NewDisk(boot.id + 1)) /\ isIntact' = FALSE

Copy ==
    /\ "copy" \in Acts /\ MayTouch /\ copy = NoDisk /\ ~disk.lost
    /\ copy' = disk
    /\ UNCHANGED <<disk, boot, knownTo, peerVars, voteVars, isIntact>>

RollBack == copy # NoDisk /\ MayTouch /\ Start(copy) /\ isIntact' = FALSE

\* Replacement shows that the join point makes up for all earlier votes.
\* Code: JoinPoint.completeIn Incarnations.replaceAt KnownBoots.replacingAt
Replace ==
    /\ "replace" \in Acts
    /\ Start([NewDisk(boot.id + 1) EXCEPT !.position = boot.id + 1,
                                          !.snapshot = UNION {told[p] : p \in Peers},
                                          !.established = TRUE])
    /\ isIntact' = FALSE

\* A copy of the whole cluster has the same history. Once both have restarted,
\* its nodes know a boot of this node that never happened here, and present
\* boots that this node has not recorded.
\* Code: BootHandshake.onAck BootHandshake.isRecordedBoot
HearCopyOfCluster ==
    /\ "copy the cluster" \in Acts /\ ~disk.lost /\ boot.number > 1
    /\ ~Confirms([boot EXCEPT !.id = BootsMax + 1])
    /\ disk' = [disk EXCEPT !.lost = ~BelieveRecordedBoot]
    /\ UNCHANGED <<copy, boot, knownTo, peerVars, voteVars, isIntact>>

-----------------------------------------------------------------------------
Init ==
    /\ disk = [NewDisk(1) EXCEPT !.boots = <<1>>] /\ boot = BootOf(NewDisk(1), 1)
    /\ copy = NoDisk /\ knownTo = {}
    /\ recorded = [p \in Peers |-> NoBoot] /\ saved = recorded
    /\ told = [p \in Peers |-> {}] /\ reported = told /\ kept = told
    /\ votes = 0 /\ speakers = {} /\ isIntact = TRUE

Next ==
    \/ \E p \in Peers : Introduce(p) \/ Save(p) \/ Acknowledge(p) \/ Stop(p)
    \/ \E p \in Peers : Vote(p) \/ Report(p) \/ RestartPeer(p)
    \/ Restart \/ Wipe \/ Copy \/ RollBack \/ Replace \/ HearCopyOfCluster

-----------------------------------------------------------------------------
(* Invariants *)

Forgotten(p) == told[p] \ (disk.log \cup disk.snapshot)

\* A copy from the boot of the vote is detected only by the count of its records.
IsUndetectable(vote, p) ==
    /\ \E i \in DOMAIN disk.boots : disk.boots[i] = vote.boot
    /\ \/ vote \notin kept[p]
       \/ \E later \in disk.log : later.number > vote.number /\ later.boot # boot.id

\* A node that has forgotten a vote says nothing more to the peer that got it.
NoVoteIsForgotten ==
    \A p \in Peers : MaySendTo(p) => \A vote \in Forgotten(p) : IsUndetectable(vote, p)

\* With an even number of members, two majorities share a peer of the node.
\* Then a wiped node says nothing even to those that never knew it.
OneIncarnationVotes == Cardinality(Peers) % 2 = 1 => Cardinality(speakers) <= 1

IntactNodeRuns == isIntact => ~disk.lost

Goals ==
    /\ Goal("a vote", votes > 0)
    /\ Goal("a vote after a restart", \E vote \in disk.log : vote.boot > disk.incarnation)
    /\ Goal("a vote of a replacement", disk.snapshot # {} /\ disk.log # {})
    /\ Goal("a detected loss", disk.lost)
=============================================================================
