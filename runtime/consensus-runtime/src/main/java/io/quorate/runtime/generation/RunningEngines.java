package io.quorate.runtime.generation;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and closes the engines of a group on this node, and frees the storage of dropped generations. Besides the
 * active engine, the previous one may keep running to serve its log to lagging peers. Used on the loop lane, except for
 * {@link #close}.
 *
 * <p>Invariant: only the active engine can reach the state machine.
 */
final class RunningEngines {

    private static final Logger LOG = LoggerFactory.getLogger(RunningEngines.class);

    private final GenerationStorage stores;
    private final Lanes lanes;

    /** All engines that were started and are not yet closed. */
    private final Set<RunningGeneration> started = ConcurrentHashMap.newKeySet();

    private @Nullable RunningGeneration active;
    private @Nullable RunningGeneration previous;

    RunningEngines(GenerationStorage stores, Lanes lanes) {
        this.stores = stores;
        this.lanes = lanes;
    }

    RunningGeneration active() {
        return Objects.requireNonNull(active);
    }

    /** Starts an engine as the active one. The engine that was active becomes the previous one. */
    void startActive(RunningGeneration next) {
        if (active != null) {
            check(
                    next.generation().number() > active.generation().number(),
                    "%s starts after %s",
                    next.generation(),
                    active.generation());
            check(
                    active.machine().isOver() || active.engine().status().health() != EngineStatus.Health.RUNNING,
                    "%s starts while %s still uses the state",
                    next.generation(),
                    active.generation());
        }
        start(next);
        previous = active;
        active = next;
    }

    /** Starts the engine of a generation that has already ended, to serve lagging peers. */
    void startPrevious(RunningGeneration ended) {
        start(ended);
        previous = ended;
    }

    private void start(RunningGeneration running) {
        started.add(running);
        try {
            running.engine().start();
        } catch (RuntimeException e) {
            started.remove(running);
            running.engine().close();
            throw e;
        }
    }

    /** Closes the previous engine in the background, and frees its storage unless {@code chain} still contains it. */
    void closePrevious(GenerationChain chain) {
        RunningGeneration closing = previous;
        if (closing == null) {
            return;
        }
        previous = null;
        lanes.background(() -> {
            closing.closeAsReplaced();
            started.remove(closing);
        });
        if (!chain.has(closing.generation().number())) {
            release(closing.generation().number(), chain);
        }
    }

    /** Frees, in the background, the storage of a generation that the stored {@code chain} no longer contains. */
    void release(int generation, GenerationChain chain) {
        check(
                generation < chain.oldest().number(),
                "generation %d is deleted, but the chain starts with %d",
                generation,
                chain.oldest().number());
        check(
                generation < active().generation().number(),
                "generation %d is deleted while %d serves",
                generation,
                active().generation().number());
        lanes.background(() -> {
            try {
                stores.release(generation);
            } catch (IOException | ConsensusException e) {
                LOG.warn("the storage of generation {} cannot be freed: {}", generation, e.getMessage());
            }
        });
    }

    /**
     * Checks that the generations of the running engines are in the stored {@code chain}. Must not be called while
     * switching from one engine to the next.
     */
    void checkInvariants(GenerationChain chain) {
        Generation serving = active().generation();
        check(chain.has(serving.number()), "%s serves, but is not in %s", serving, chain);
        if (previous != null) {
            Generation ended = previous.generation();
            check(previous.machine().isOver(), "%s and %s both use the state", ended, serving);
            check(chain.has(ended.number()), "%s still runs, but is not in %s", ended, chain);
        }
    }

    /** Closes all engines. May be called on any thread. */
    void close() {
        OpenParts.closeAll(started.stream().map(RunningGeneration::engine).toList());
    }
}
