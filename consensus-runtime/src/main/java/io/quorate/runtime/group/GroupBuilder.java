package io.quorate.runtime.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportProvider;
import io.quorate.api.support.DigestInterval;
import io.quorate.api.support.OpenParts;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.host.GroupHost;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.host.thread.CallbackPool;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.position.HistoryNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Chooses the parts of a {@link Group}. By default, it runs on real threads and the real clock. */
public final class GroupBuilder {

    final EngineContext context;
    final BiFunction<EngineContext, GroupBuilder, ConsensusEngine> engine;
    final Optional<Engines> engines;

    Optional<Predicate<String>> isOwnHistory = Optional.empty();
    Optional<SubmitLimits> submitLimits = Optional.empty();
    Optional<Path> backupFolder = Optional.empty();
    Optional<Schedule> schedule = Optional.empty();
    Optional<CallbackPool> callbackPool = Optional.empty();
    Supplier<Optional<String>> history = Optional::empty;
    Supplier<List<String>> historyIds = () -> history.get().stream().toList();
    Supplier<List<String>> clusterIds = () -> historyIds.get();
    Duration digestInterval = DigestInterval.MIN;
    LongSupplier wallMillis = System::currentTimeMillis;
    Function<String, Optional<String>> addressProblem = address -> Optional.empty();
    private Function<String, Lanes> lanes = ThreadLanes::new;

    /** See {@link #scheduledBackups}. */
    record Schedule(BackupScheduler scheduler, Supplier<String> storage) {}

    private GroupBuilder(
            EngineContext context,
            BiFunction<EngineContext, GroupBuilder, ConsensusEngine> engine,
            Optional<Engines> engines) {
        this.context = context;
        this.engines = engines;
        this.engine = engine;
    }

    /**
     * A group whose engine can be changed.
     *
     * @param context as for {@link SwitchableEngine#create}, with the application's state machine
     */
    public static GroupBuilder of(EngineContext context, String firstEngine, Engines engines) {
        return new GroupBuilder(
                context,
                (wrapped, chosen) ->
                        SwitchableEngine.onLanes(
                                wrapped,
                                firstEngine,
                                engines,
                                chosen.blockingLanes("generations-" + context.group())),
                Optional.of(engines));
    }

    /** A group with the engine that {@code engine} creates. */
    public static GroupBuilder of(
            EngineContext context, Function<EngineContext, ConsensusEngine> engine) {
        return new GroupBuilder(
                context, (wrapped, chosen) -> engine.apply(wrapped), Optional.empty());
    }

    /** Adds the sessions of {@code submit}. A state machine that has its own does without. */
    public GroupBuilder sessions(SubmitLimits limits) {
        submitLimits = Optional.of(limits);
        return this;
    }

    /**
     * Adds an application's backups, if the group has sessions and can change its engine.
     *
     * @param folder takes their temporary files, and those of the state machine
     */
    public GroupBuilder backups(Path folder) {
        backupFolder = Optional.of(folder);
        return this;
    }

    /**
     * Adds an application's scheduled backups, if its node has a scheduler. The group must be able
     * to change its engine.
     *
     * @param storage as for {@link BackupScheduler#add}
     */
    public GroupBuilder scheduledBackups(
            Optional<BackupScheduler> scheduler, Supplier<String> storage) {
        schedule = scheduler.map(present -> new Schedule(present, storage));
        return this;
    }

    /** Sets the ID for the group's backups and its database, as {@link BackupSubject#history}. */
    public GroupBuilder history(Supplier<Optional<String>> id) {
        history = id;
        return this;
    }

    /**
     * Lets peers that have lost their data rejoin from this replica, if it can change its engine.
     * It must have its transport to itself, but for a node's nested groups.
     *
     * @param isOwn whether an ID names the group's history
     */
    public GroupBuilder joinPoints(Predicate<String> isOwn) {
        isOwnHistory = Optional.of(isOwn);
        return this;
    }

    /**
     * Sets the IDs by which positions name the history, as {@link HistoryNames} takes them. By
     * default, that is the one of {@link #history}.
     */
    public GroupBuilder historyIds(Supplier<List<String>> ids) {
        historyIds = ids;
        return this;
    }

    /** Sets the IDs by which clients know the cluster, if it has more groups than this one. */
    public GroupBuilder clusterIds(Supplier<List<String>> ids) {
        clusterIds = ids;
        return this;
    }

    /** As {@link io.quorate.api.ReplicaBuilder#digestInterval}, if the group has sessions. */
    public GroupBuilder digestInterval(Duration interval) {
        digestInterval = interval;
        return this;
    }

    /** Runs the application's callbacks on the threads of its node. */
    public GroupBuilder callbackPool(CallbackPool ofNode) {
        callbackPool = Optional.of(ofNode);
        return this;
    }

    /** Sets the node's wall clock, in milliseconds since 1970. */
    public GroupBuilder clock(LongSupplier millis) {
        wallMillis = millis;
        return this;
    }

    /**
     * Sets what creates lanes, given a name for their threads. A {@link GroupHost} takes
     * precedence.
     */
    public GroupBuilder lanes(Function<String, Lanes> source) {
        lanes = source;
        return this;
    }

    /** Sets the check of new members' addresses, as {@link TransportProvider#addressProblem}. */
    public GroupBuilder addresses(Function<String, Optional<String>> problem) {
        addressProblem = problem;
        return this;
    }

    /** Creates the group, without starting it. */
    public Group build() {
        return OpenParts.open(parts -> new Group(this, parts));
    }

    Lanes newLanes(String name) {
        return GroupHost.of(context).map(GroupHost::lanes).orElseGet(() -> ownLanes(name));
    }

    /** New lanes whose loop may block on the disk. */
    Lanes blockingLanes(String name) {
        return GroupHost.of(context).map(GroupHost::blockingLanes).orElseGet(() -> ownLanes(name));
    }

    private Lanes ownLanes(String name) {
        return lanes.apply(name + "-" + context.self());
    }
}
