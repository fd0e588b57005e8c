---------------------------- MODULE Generations ----------------------------
(* How a group changes its engine once (GENERATIONS.md), while nodes crash, *)
(* lag behind, and change the members.                                      *)
(*                                                                          *)
(* The engine of a generation is a quorum that decides the next entry of    *)
(* its log. Nodes meet only through these logs and through snapshots. So    *)
(* the model follows a few nodes, and the others may always form a quorum.  *)
EXTENDS Naturals, Sequences, FiniteSets, Goals

CONSTANTS
    Nodes,      \* the nodes that are followed
    Entries,    \* which of "command", "blank" and "add" are proposed
    OldLogMax,
    NewLogMax,
    CrashesMax

CONSTANTS       \* the rules
    VoidAfterClose,     \* no command reaches the state after Close
    StayBeforeClose,    \* nor does the position of a closed state move
    RefuseVoid,         \* a command without effect is not acknowledged
    NoReadAfterOpen,    \* the old engine allows no read after Open
    SealNamesItsClose,  \* Open and Reopen count only for the Close that they name
    ReopenForUnasked,   \* a member that was not prechecked cancels the change
    ConfirmBeforeClose, \* a new member is confirmed only if it came before Close
    RecordAfterStorage, \* a generation is recorded only when its storage is complete
    StartAfterRecord,   \* and started only when it is recorded
    StartWithState,     \* and only on a state that has all earlier commands
    DropAfterSnapshot,  \* it is dropped only when a later one has a snapshot
    FreeAfterDrop       \* and its storage is freed only after that is recorded

VARIABLES
    old,        \* the decided log of generation 0
    new,        \* that of generation 1, whose positions follow that of Open
    proposed,   \* the Open and Reopen seals that may still be decided
    disk,       \* what each node has stored
    node,       \* and what it has in memory
    promised,   \* the commands and members that were acknowledged, by position
    crashes

vars == <<old, new, proposed, disk, node, promised, crashes>>

Max(numbers) == CHOOSE n \in numbers : \A other \in numbers : other <= n

\* There is one node to add. `added` says whether a seal lists it: Close among
\* those that were asked, Open among the members.
Entry(kind, closedAt, added) == [kind |-> kind, closedAt |-> closedAt, added |-> added]
IsAdded(position) == \E i \in 1..position : old[i].kind = "add"

\* The seals of a log: the position of the Close in force, and that of Open.
Unsealed == [close |-> 0, open |-> 0]

\* Code: GenerationMachine.applySeal
Sealed(seals, position) ==
    LET entry == old[position]
        ends  == seals.close > 0 /\ (SealNamesItsClose => entry.closedAt = seals.close)
    IN  CASE seals.open > 0                           -> seals
          [] entry.kind = "close" /\ seals.close = 0 -> [seals EXCEPT !.close = position]
          [] entry.kind = "open" /\ ends             -> [seals EXCEPT !.open = position]
          [] entry.kind = "reopen" /\ ends           -> Unsealed
          [] OTHER                                   -> seals

-----------------------------------------------------------------------------
(* What the logs mean, to a node that reads them from their beginning *)

RECURSIVE SealsAt(_)
SealsAt(position) == IF position = 0 THEN Unsealed ELSE Sealed(SealsAt(position - 1), position)

Start == SealsAt(Len(old)).open
OldCommands == {i \in DOMAIN old : old[i].kind = "command" /\ SealsAt(i) = Unsealed}
Commands == OldCommands \cup {Start + i : i \in DOMAIN new}

\* A state is the commands that it contains, by their positions.
StateAt(position) == [position |-> position, commands |-> {i \in Commands : i <= position}]
NoSnapshot == [position |-> 0, commands |-> {}]

\* Code: GenerationMachine.containsHistory Succession.hasStateFor
HasStateForNew(d, state) == d.snapshot # NoSnapshot \/ state.position >= Max({0} \cup OldCommands)

-----------------------------------------------------------------------------
(* The engines *)

DecideOld(entry) ==
    /\ Len(old) < OldLogMax
    /\ old' = Append(old, entry)
    /\ UNCHANGED <<new, proposed, disk, node, promised, crashes>>

\* Code: RunningGeneration
DecideEntry ==
    \E kind \in Entries : (kind = "add" => ~IsAdded(Len(old))) /\ DecideOld(Entry(kind, 0, FALSE))

\* Steps 1 and 2. The precheck may have asked the members of any earlier time.
\* Code: ChangeRequests Precheck
DecideClose ==
    /\ SealsAt(Len(old)) = Unsealed
    /\ \E added \in {FALSE, IsAdded(Len(old))} : DecideOld(Entry("close", 0, added))

\* Step 3, by any node that has applied Close.
\* Code: SealProposer.proposeEndingIfDue SealProposer.ending
ProposeEnding ==
    LET close == SealsAt(Len(old)).close
        added == IsAdded(Len(old))
    IN  /\ close > 0 /\ Start = 0 /\ Len(old) < OldLogMax
        /\ \E reopens \in BOOLEAN :
            /\ ReopenForUnasked /\ added /\ ~old[close].added => reopens
            /\ reopens => "add" \in Entries     \* some other node may have been added
            /\ proposed' = proposed \cup
                   {IF reopens THEN Entry("reopen", close, FALSE) ELSE Entry("open", close, added)}
        /\ UNCHANGED <<old, new, disk, node, promised, crashes>>

\* Code: SealProposer.propose
DecideEnding == \E seal \in proposed : DecideOld(seal)

\* Code: RunningGeneration
DecideNew ==
    /\ Start > 0 /\ Len(new) < NewLogMax
    /\ new' = Append(new, "command")
    /\ UNCHANGED <<old, proposed, disk, node, promised, crashes>>

-----------------------------------------------------------------------------
(* A node applies decisions *)

Remember(n, memory) ==
    node' = [node EXCEPT ![n] = memory] /\ UNCHANGED <<old, new, proposed, crashes>>

Store(n, d) == disk' = [disk EXCEPT ![n] = d]

Execute(state, position) == [position |-> position, commands |-> state.commands \cup {position}]

\* Code: GenerationMachine.apply GenerationMachine.skipTo MembershipConfirmation.confirm
ApplyOld(n) ==
    LET me       == node[n]
        position == me.applied + 1
        kind     == old[position].kind
        seals    == Sealed(me.seals, position)
        isOpen   == seals = Unsealed
    IN  /\ me.generation = 0 /\ me.seals.open = 0 /\ position <= Len(old)
        /\ Remember(n, [me EXCEPT
               !.applied = position,
               !.seals = seals,
               !.state = CASE kind = "command" /\ (isOpen \/ ~VoidAfterClose) ->
                                  Execute(@, position)
                           [] isOpen \/ (kind = "blank" /\ ~StayBeforeClose) ->
                                  [@ EXCEPT !.position = position]
                           [] OTHER -> @])
        /\ promised' = promised \cup
               IF \/ kind = "command" /\ (isOpen \/ ~RefuseVoid)
                  \/ kind = "add" /\ (isOpen \/ ~ConfirmBeforeClose)
               THEN {position} ELSE {}
        /\ UNCHANGED disk

\* The node also stores the entry, as an acceptor does.
\* Code: GenerationMachine.apply
ApplyNew(n) ==
    LET me       == node[n]
        position == me.applied + 1
    IN  /\ me.generation = 1 /\ position <= Start + Len(new)
        /\ Remember(n, [me EXCEPT !.applied = position, !.state = Execute(@, position)])
        /\ Store(n, [disk[n] EXCEPT !.isUsed = TRUE])
        /\ UNCHANGED promised

\* The state machine makes its state durable when it likes.
\* Code: StateMachine.lastApplied
Flush(n) ==
    /\ crashes < CrashesMax
    /\ Store(n, [disk[n] EXCEPT !.state = node[n].state])
    /\ UNCHANGED <<old, new, proposed, node, promised, crashes>>

-----------------------------------------------------------------------------
(* A node changes its engine *)

IsSwitching(n) == node[n].generation = 0 /\ node[n].seals.open > 0

Write(n, d) == Store(n, d) /\ UNCHANGED <<old, new, proposed, node, promised, crashes>>

\* Step 4.
\* Code: Succession.switchEngines GenerationFactory.createStorage
CreateStorage(n) == IsSwitching(n) /\ Write(n, [disk[n] EXCEPT !.logs = @ \cup {1}])

\* Step 5.
\* Code: Succession.store GenerationChain.followedBy
Record(n) ==
    /\ IsSwitching(n)
    /\ RecordAfterStorage => 1 \in disk[n].logs
    /\ Write(n, [disk[n] EXCEPT !.chain = @ \cup {1}])

Engine(generation, state) ==
    [generation |-> generation, state |-> state, seals |-> Unsealed,
     applied |-> IF generation = 0 THEN state.position ELSE Max({Start, state.position})]

\* An engine restores its snapshot if the state is behind it.
NewEngine(d, state) == Engine(1, IF d.snapshot.position > state.position THEN d.snapshot ELSE state)

\* Step 6.
\* Code: Succession.startEngine GenerationFactory.createEngine
StartEngine(n) ==
    /\ IsSwitching(n) /\ 1 \in disk[n].logs
    /\ StartAfterRecord => 1 \in disk[n].chain
    /\ Remember(n, NewEngine(disk[n], node[n].state))
    /\ UNCHANGED <<disk, promised>>

\* Code: Retirement.requestSnapshot
TakeSnapshot(n) ==
    /\ node[n].generation = 1 /\ node[n].state.position > Start
    /\ Write(n, [disk[n] EXCEPT !.snapshot = node[n].state])

MayRetire(n) == node[n].generation = 1 /\ (DropAfterSnapshot => disk[n].snapshot # NoSnapshot)

\* Step 7.
\* Code: Retirement.poll Succession.dropEarlierGenerations
Drop(n) == MayRetire(n) /\ Write(n, [disk[n] EXCEPT !.chain = {1}])

\* Code: RunningEngines.release
Free(n) ==
    /\ node[n].generation = 1
    /\ FreeAfterDrop => 0 \notin disk[n].chain
    /\ Write(n, [disk[n] EXCEPT !.logs = @ \ {0}])

\* A node that has missed the change fetches the snapshot of a peer.
\* Code: GenerationCatchUp.startTransfer
Fetch(n) ==
    /\ node[n].generation = 0 /\ ~IsSwitching(n) /\ new # <<>>
    /\ Write(n, [disk[n] EXCEPT !.snapshot = StateAt(Start + Len(new))])

\* Code: Succession.join
Join(n) ==
    /\ node[n].generation = 0 /\ ~IsSwitching(n) /\ disk[n].snapshot # NoSnapshot
    /\ Store(n, [disk[n] EXCEPT !.logs = @ \cup {1}, !.chain = {1}])
    /\ Remember(n, NewEngine(disk[n], node[n].state))
    /\ UNCHANGED promised

\* Code: Succession.start Succession.newestWithState
CrashAndRestart(n) ==
    LET d == disk[n]
        resumesNew ==
            1 \in d.chain /\ (0 \notin d.chain \/ HasStateForNew(d, d.state) \/ ~StartWithState)
    IN  /\ crashes < CrashesMax /\ crashes' = crashes + 1
        /\ node' = [node EXCEPT ![n] =
                       IF resumesNew THEN NewEngine(d, d.state) ELSE Engine(0, d.state)]
        /\ UNCHANGED <<old, new, proposed, disk, promised>>

-----------------------------------------------------------------------------
Init ==
    /\ old = <<>> /\ new = <<>> /\ proposed = {} /\ promised = {} /\ crashes = 0
    /\ disk = [n \in Nodes |-> [chain |-> {0}, logs |-> {0}, isUsed |-> FALSE,
                                state |-> NoSnapshot, snapshot |-> NoSnapshot]]
    /\ node = [n \in Nodes |-> Engine(0, NoSnapshot)]

Next ==
    \/ DecideEntry \/ DecideClose \/ ProposeEnding \/ DecideEnding \/ DecideNew
    \/ \E n \in Nodes :
        \/ ApplyOld(n) \/ ApplyNew(n) \/ Flush(n) \/ CrashAndRestart(n)
        \/ CreateStorage(n) \/ Record(n) \/ StartEngine(n) \/ TakeSnapshot(n)
        \/ Drop(n) \/ Free(n) \/ Fetch(n) \/ Join(n)

-----------------------------------------------------------------------------
(* Invariants *)

\* Each state has exactly the commands that count, up to what its engine has applied.
StatesAgree ==
    \A n \in Nodes : node[n].state.commands = StateAt(node[n].applied).commands

\* An acknowledged command counts, and a confirmed member is one of the new engine.
PromisesHold ==
    \A i \in promised :
        IF old[i].kind = "add" THEN Start > 0 => old[Start].added ELSE i \in Commands

\* An engine allows a read once it has applied all that it has decided.
\* Code: RunningGeneration
ReadsAreFresh ==
    \A n \in Nodes :
        LET isUpToDate == node[n].generation = 0 /\ node[n].applied = Len(old)
            mayRead    == NoReadAfterOpen => ~IsSwitching(n)
        IN  isUpToDate /\ mayRead => node[n].state.commands = Commands

\* Every member of the new engine was asked whether it can run it.
MembersWereAsked == Start > 0 /\ old[Start].added => old[SealsAt(Start).close].added

\* An engine runs on its own log, and step 4 never meets a log that is in use.
LogsAreSound ==
    \A n \in Nodes :
        /\ node[n].generation \in disk[n].logs
        /\ IsSwitching(n) /\ 1 \notin disk[n].chain => ~disk[n].isUsed

Goals ==
    /\ Goal("writes in both generations",
            \E n \in Nodes : promised # {} /\ disk[n].logs = {1} /\ disk[n].isUsed)
    /\ Goal("a replay", \E n \in Nodes : node[n].applied = 0 /\ disk[n].isUsed)
    /\ Goal("a change after a cancelled one",
            Start > 0 /\ \E i \in 1..Start : old[i].kind = "reopen")
=============================================================================
