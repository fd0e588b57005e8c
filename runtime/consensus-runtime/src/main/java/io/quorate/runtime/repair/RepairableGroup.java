package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FoundingRule;
import io.quorate.api.LogFormat;
import io.quorate.api.Member;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredEngines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.RepairableStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to repair for a node with one group on the {@code wal} storage. It opens the storage, starts the
 * {@link Scrubber}, and runs a {@link Repair}, on real files and threads.
 */
public final class RepairableGroup {

    private static final Duration TICK = Duration.ofSeconds(2);

    /** Creates the transport for a repair, without starting it. */
    @FunctionalInterface
    public interface Connector {
        /** Creates a transport that presents the given values in its handshake. */
        Transport connect(UUID incarnation, String firstEngine);
    }

    private final StorageContext context;
    private final int group;
    private final Engines engines;
    private final Housekeeping housekeeping;
    private @Nullable RepairableStorage opened;

    /**
     * Internal.
     *
     * @param context as for {@link StoredGroup#open}
     * @hidden
     */
    public RepairableGroup(StorageContext context, int group, Engines engines, Housekeeping housekeeping) {
        this.housekeeping = housekeeping;
        this.context = context;
        this.group = group;
        this.engines = engines;
    }

    /** Whether repair is supported by this storage provider and enabled in its settings. */
    public static boolean isOn(StorageProvider provider, Settings settings) {
        return provider instanceof WalStorageProvider && settings.bool(WalStorageProvider.REPAIR);
    }

    private SortedMap<Integer, LogFormat> formats(String owner, IntFunction<Optional<Bytes>> notes) {
        return StoredEngines.read(owner, notes, group)
                .formats(name -> engines.needed(name).logFormat());
    }

    /**
     * Opens the storage, as {@link StoredGroup#open} does.
     *
     * @param repaired receives a message for each file that is restored from its local copy, now or later
     */
    public StoredGroup open(Consumer<String> repaired) {
        return StoredGroup.open(owned -> openStorage(owned, repaired), context, group);
    }

    /**
     * Opens the storage as {@link #open} does, but only if the engine name that the storage is marked with equals the
     * one in {@code owned}.
     */
    public Storage openStorage(StorageContext owned, Consumer<String> repaired) {
        opened = RepairableStorage.open(owned, this::formats, repaired);
        return opened.storage();
    }

    /** Starts the scrubber for the storage that {@link #open} returned last. */
    public Scrubber startScrubber(ConsensusEngine engine, Transport transport, Scrubber.Owner owner) {
        Scrubber.Pace pace = new Scrubber.Pace(TICK, context.settings().fraction(WalStorageProvider.SCRUB_SHARE));
        Scrubber scrubber = new Scrubber(Objects.requireNonNull(opened), engine, link(transport), pace, owner);
        scrubber.start();
        return scrubber;
    }

    /** Whether the storage has never held a record. A damaged storage counts as used. The storage must be closed. */
    public boolean isUnused(Consumer<String> repaired) {
        try (StoredGroup stored = open(repaired)) {
            RepairableStorage files = Objects.requireNonNull(opened);
            return stored.enginesByLog().keySet().stream().allMatch(log -> files.lastLsn(log) == 0);
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.Corrupt) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Checks the storage for damage by opening and closing it.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if a log or a snapshot is damaged
     */
    public void check(Consumer<String> repaired) {
        try (StoredGroup stored = open(repaired)) {
            for (int log : stored.enginesByLog().keySet()) {
                if (stored.storage().snapshots(log).isDamaged()) {
                    throw new ConsensusError.Corrupt("the snapshot in " + context.directory(), 0, "it is damaged")
                            .asException();
                }
            }
        }
    }

    private RepairLink link(Transport transport) {
        return new RepairLink(context.cluster(), context.node(), transport, housekeeping.lanes());
    }

    /**
     * Runs a {@link Repair} of the closed storage, and waits for its outcome.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if the damage cannot be repaired, with
     *     {@link ConsensusError.StorageFailed} if the disk fails, or with {@link ConsensusError.Closed} if the thread
     *     is interrupted
     */
    public Optional<String> repair(
            ConsensusError.Corrupt damage,
            OptionalLong applied,
            List<Member> configured,
            Connector connector,
            Consumer<String> progress) {
        try (DamagedStorage storage = DamagedStorage.open(context, this::formats);
                Transport transport = connect(storage, configured, connector);
                Repair repair = new Repair(storage, link(transport), progress)) {
            transport.start();
            return await(repair.start(damage, applied, configured), context);
        } catch (IOException e) {
            throw failed(context, e);
        }
    }

    private Transport connect(DamagedStorage storage, List<Member> configured, Connector connector) {
        StoredEngines stored = StoredEngines.read(storage.owner(), storage::note, group);
        HistoryStore store = HistoryStore.ofDamagedGroup(
                context.node(), storage, UUID.randomUUID(), stored.byLog().keySet());
        return HistoryGate.onPool(
                housekeeping,
                new HistoryGate.Setup(context.cluster(), configured, GroupSettings.NONE, FoundingRule.MANUAL),
                store,
                boot -> connector.connect(boot, stored.first()));
    }

    /** Waits for the outcome of {@link Repair#start}, and throws as {@link #repair} does. */
    public static Optional<String> await(CompletionStage<Optional<String>> outcome, StorageContext context) {
        try {
            return outcome.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ConsensusException known ? known : failed(context, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
    }

    private static ConsensusException failed(StorageContext context, Exception cause) {
        return new ConsensusException(
                new ConsensusError.StorageFailed(context.directory() + " cannot be repaired: " + cause), cause);
    }
}
