package io.quorate.runtime.group;

import io.quorate.api.SubmitLimits;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.feed.FeedFolder;
import io.quorate.runtime.feed.FeedSpace;
import io.quorate.runtime.host.thread.CallbackPool;
import io.quorate.runtime.position.HistoryNames;
import io.quorate.runtime.storage.FileDisk;
import io.quorate.runtime.storage.FreeSpace;
import io.quorate.runtime.storage.WalFolder;
import io.quorate.support.DigestInterval;
import io.quorate.support.OpenParts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Chooses the parts of an {@link ApplicationGroup}. By default, it runs on the real clock. */
public final class ApplicationGroupBuilder {

    final GroupBuilder group;
    final SubmitLimits submitLimits;

    Optional<Path> backupFolder = Optional.empty();
    Optional<FeedFolder> feedFolder = Optional.empty();
    Optional<Schedule> schedule = Optional.empty();
    Optional<CallbackPool> callbackPool = Optional.empty();
    Supplier<Optional<String>> history = Optional::empty;
    Supplier<List<String>> historyIds = () -> history.get().stream().toList();
    Supplier<List<String>> clusterIds = () -> historyIds.get();
    Duration digestInterval = DigestInterval.MIN;
    LongSupplier wallMillis = System::currentTimeMillis;

    /** See {@link #scheduledBackups}. */
    record Schedule(BackupScheduler scheduler, Supplier<String> storage) {}

    ApplicationGroupBuilder(GroupBuilder group, SubmitLimits submitLimits) {
        this.group = group;
        this.submitLimits = submitLimits;
    }

    /**
     * Adds an application's backups, if the group can change its engine.
     *
     * @param folder takes their temporary files, and those of the state machine
     */
    public ApplicationGroupBuilder backups(Path folder) {
        backupFolder = Optional.of(folder);
        return this;
    }

    /**
     * Adds an application's scheduled backups, if its node has a scheduler. The group must be able to change its
     * engine.
     *
     * @param storage as for {@link BackupScheduler#add}
     */
    public ApplicationGroupBuilder scheduledBackups(Optional<BackupScheduler> scheduler, Supplier<String> storage) {
        schedule = scheduler.map(present -> new Schedule(present, storage));
        return this;
    }

    /** Sets the ID for the group's backups and its database, as {@link BackupSubject#history}. */
    public ApplicationGroupBuilder history(Supplier<Optional<String>> id) {
        history = id;
        return this;
    }

    /**
     * Sets the IDs by which positions name the history, as {@link HistoryNames} takes them. By default, that is the one
     * of {@link #history}.
     */
    public ApplicationGroupBuilder historyIds(Supplier<List<String>> ids) {
        historyIds = ids;
        return this;
    }

    /** Sets the IDs by which clients know the cluster, if it has more groups than this one. */
    public ApplicationGroupBuilder clusterIds(Supplier<List<String>> ids) {
        clusterIds = ids;
        return this;
    }

    /** As {@link io.quorate.api.ReplicaBuilder#digestInterval}. */
    public ApplicationGroupBuilder digestInterval(Duration interval) {
        digestInterval = interval;
        return this;
    }

    /** Runs the application's callbacks on the threads of its node. */
    public ApplicationGroupBuilder callbackPool(CallbackPool ofNode) {
        callbackPool = Optional.of(ofNode);
        return this;
    }

    /**
     * Keeps the feed on disk, if the state machine asks for one.
     *
     * @param dataFolder that of the replica, or of its node
     */
    public ApplicationGroupBuilder feedIn(Path dataFolder, FeedSpace space) {
        Path folder = WalFolder.feedOf(dataFolder, group.context.group());
        String storage = group.context.storage().incarnation().toString();
        Supplier<List<String>> owners =
                () -> historyIds.get().stream().map(id -> storage + "/" + id).toList();
        feedFolder =
                Optional.of(new FeedFolder(() -> FileDisk.in(folder), space, owners, () -> wallMillis.getAsLong()));
        return this;
    }

    /** Sets the node's wall clock, in milliseconds since 1970. */
    public ApplicationGroupBuilder clock(LongSupplier millis) {
        wallMillis = millis;
        return this;
    }

    /** Creates the group, without starting it. */
    public ApplicationGroup build() {
        return OpenParts.open(parts -> new ApplicationGroup(this, parts));
    }

    SpoolFolder spools() {
        return backupFolder
                .map(folder -> new SpoolFolder(folder, () -> FreeSpace.spareBytes(folder)))
                .orElse(SpoolFolder.NONE);
    }
}
