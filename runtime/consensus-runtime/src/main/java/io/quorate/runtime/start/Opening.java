package io.quorate.runtime.start;

import io.quorate.api.ConsensusError;
import io.quorate.api.Storage;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.rejoin.Loss;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a {@link ReplicaStart} to open the folder. The host shows it first the storage, and then the gate.
 * From these, it learns whether data are lost, and in which history.
 */
public final class Opening {

    private final boolean mayRejoin;
    private final boolean followsRefusal;

    /** Completes when a replica that has waited for its peers goes on. */
    private final CompletableFuture<Void> kept = new CompletableFuture<>();

    private @Nullable HistoryStore store;
    private Loss loss = Loss.OF_UNREADABLE_FOLDER;
    private boolean isUnfinished;
    private boolean knewOfLoss;
    private Optional<HistoryGate> asking = Optional.empty();

    /** @param followsRefusal whether this start has tried to rejoin, and no peer has had it as a learner */
    Opening(boolean mayRejoin, boolean followsRefusal) {
        this.followsRefusal = followsRefusal;
        this.mayRejoin = mayRejoin;
    }

    /**
     * Call it before anything runs on the storage.
     *
     * @throws RuntimeException to end the attempt, if a rejoin into this storage was interrupted, and must go on first
     */
    public void check(Storage storage, HistoryStore history) {
        store = history;
        loss = Loss.of(storage, history);
        knewOfLoss = history.lostIn().isPresent();
        if (history.interruptedJoin().isPresent() && (mayRejoin || Loss.hasPartOfState(storage))) {
            throw unfinishedRejoin();
        }
    }

    /** Ends the attempt, once it is thrown: an interrupted rejoin must go on first. */
    public RuntimeException unfinishedRejoin() {
        isUnfinished = true;
        return new ConsensusError.Invalid(
                        "this replica was interrupted while it rejoined, and no member that it reaches has it as a learner; start it again when they are up, after 'replace'")
                .asException();
    }

    /**
     * Whether another start may rejoin, if the replica stops for lost data. A refusal counts only once a peer has told
     * of the loss: until then, the peers may all have been down.
     */
    public boolean mayRejoinLater() {
        return mayRejoin || (followsRefusal && !knewOfLoss);
    }

    /** Lets the gate stop the group, as {@link HistoryGate#guard}. Call it before the gate starts. */
    public void guard(HistoryGate gate, Group group) {
        boolean asks =
                mayRejoin && store != null && (!loss.hasData() || store.lostIn().isPresent());
        if (asks) {
            asking = Optional.of(gate);
        } else {
            keepRunning();
        }
        // Listeners hear nothing of a failure that a rejoin then mends.
        gate.guard(() -> group.engine().status().membership(), failure -> kept.thenRun(() -> group.stopFor(failure)));
    }

    /** Tells whether the peers know of lost data; empty if they need not be heard first. */
    Optional<CompletionStage<Boolean>> answersOfPeers() {
        return asking.map(gate -> gate.firstAnswers().thenApply(Opening::isAmnesia));
    }

    private static boolean isAmnesia(Optional<ConsensusError> verdict) {
        return verdict.orElse(null) instanceof ConsensusError.Amnesia;
    }

    void keepRunning() {
        kept.complete(null);
    }

    boolean isUnfinished() {
        return isUnfinished;
    }

    /** The peers may have named the history since {@link #check}. */
    Loss loss() {
        return store == null ? loss : loss.in(store.id().or(store::lostIn));
    }
}
