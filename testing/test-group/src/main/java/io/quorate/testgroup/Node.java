package io.quorate.testgroup;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.ClusterId;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.caller.Decoding;
import io.quorate.runtime.replica.HostedReplicaRuntime;
import io.quorate.runtime.session.ManualClock;
import io.quorate.support.OpenParts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member of the group, with what outlasts its boots. One thread at a time changes it, and any may read it. */
final class Node<C, R, S extends AbstractTypedStateMachine<C, R>> implements AutoCloseable {

    private static final String STORAGE = "memory";
    private static final ClusterId CLUSTER = new ClusterId("quorate");

    private final NodeId id;
    private final List<Member> members;
    private final Path folder;
    private final Plan plan;
    private final ManualClock clock;
    private TestGroup.Factory<? extends S> factory;

    /** The failures of earlier boots that the test has not awaited. */
    private final List<ConsensusError> failures = new ArrayList<>();

    private boolean isFailureAwaited;
    private long decidedAtStop;

    /** Null while the node is stopped. */
    private volatile @Nullable Boot<C, R, S> boot;

    private volatile boolean isIsolated;

    Node(
            NodeId id,
            List<Member> members,
            Path folder,
            Plan plan,
            ManualClock clock,
            TestGroup.Factory<? extends S> factory) {
        this.id = id;
        this.members = members;
        this.folder = folder;
        this.plan = plan;
        this.clock = clock;
        this.factory = factory;
    }

    NodeId id() {
        return id;
    }

    void setFactory(TestGroup.Factory<? extends S> states) {
        factory = states;
    }

    void setIsolated(boolean isolated) {
        isIsolated = isolated;
    }

    Optional<Boot<C, R, S>> boot() {
        return Optional.ofNullable(boot);
    }

    Optional<Boot<C, R, S>> reachable() {
        return boot().filter(present -> !isIsolated && present.isRunning());
    }

    /** Creates a state machine for {@link #start}. */
    S newState() {
        try {
            return Objects.requireNonNull(
                    factory.create(Files.createDirectories(folder.resolve("state"))), "the factory has returned null");
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the state machine of node " + id + " cannot be created: " + e, e);
        }
    }

    /** Starts a replica. The node owns the state machine, and closes it also if the start fails. */
    Boot<C, R, S> start(S state) {
        Boot<C, R, S> started = OpenParts.open(parts -> {
            parts.add(state);
            ReplicaBuilder builder = HostedReplicaRuntime.replica(id, members, logFolder(), state, clock);
            plan.applyTo(builder);
            Replica replica =
                    parts.add(builder.transport("inmemory").storage(STORAGE).start());
            return new Boot<>(
                    id,
                    state,
                    replica,
                    CallerService.of(
                            replica,
                            Decoding.IN_PLACE,
                            () -> ThreadLocalRandom.current().nextLong()));
        });
        boot = started;
        return started;
    }

    private Path logFolder() {
        return folder.resolve("log");
    }

    void stop() {
        Boot<C, R, S> ending = boot;
        if (ending == null) {
            return;
        }
        unawaitedFailure().ifPresent(failures::add);
        isFailureAwaited = false;
        decidedAtStop = Math.max(decidedAtStop, ending.status().decided());
        boot = null;
        // A replica whose engine is closed neither hands over nor waits for its commands.
        OpenParts.closeAll(ending.replica().engine(), ending.replica(), ending.state());
    }

    /** How far its log was known to be committed when it last stopped. A new boot learns that only from a leader. */
    long decidedAtStop() {
        return decidedAtStop;
    }

    /** Why the present boot has stopped by itself. */
    Optional<ConsensusError> failure() {
        return boot().flatMap(present -> present.replica().failure());
    }

    void onFailureAwaited() {
        isFailureAwaited = true;
    }

    private Optional<ConsensusError> unawaitedFailure() {
        return failure().filter(_ -> !isFailureAwaited);
    }

    /** The failures of all boots that the test has not awaited. */
    List<ConsensusError> unawaitedFailures() {
        return Stream.concat(failures.stream(), unawaitedFailure().stream()).toList();
    }

    /** One line, for the message of a failure. */
    String describe() {
        Boot<C, R, S> present = boot;
        if (present == null) {
            return "node " + id + ": stopped";
        }
        EngineStatus status = present.status();
        StringBuilder text = new StringBuilder("node " + id + (isIsolated ? " (isolated): " : ": "));
        text.append(failure()
                .map(error -> "failed: " + error.message())
                .orElseGet(present.replica().engine()::explain));
        text.append(" [%s, term %s, committed %s, applied %s]"
                .formatted(status.role(), status.epoch(), status.decided(), status.applied()));
        for (Concern concern : present.replica().concerns()) {
            text.append("; ").append(concern.message());
        }
        return text.toString();
    }

    /** Stops the replica, and frees its log. */
    @Override
    public void close() {
        StorageProvider storages = Providers.storages().named(STORAGE);
        // The storage goes by the folder alone.
        StorageContext log = new StorageContext(CLUSTER, id, "", logFolder(), Settings.defaults(storages));
        OpenParts.closeAll(this::stop, () -> storages.destroy(log));
    }
}
