package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogFormat;
import io.quorate.api.Member;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.StoredEngines;
import io.quorate.runtime.repair.Repair;
import io.quorate.runtime.repair.RepairLink;
import io.quorate.runtime.repair.Scrubber;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.Holdings;
import io.quorate.runtime.storage.RepairableStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Runs the real scrubbing and repair for one process. A process that repairs its disk runs no engine. */
final class SimRepair implements Scrubber.Owner {

    private static final Scrubber.Pace PACE = new Scrubber.Pace(Duration.ofMillis(500), 1);

    private final SimCluster cluster;
    private final World world;
    private final SimNode node;
    private final SimProcess process;
    private final Transport transport;
    private final LogFormat format;
    private final RepairLink link;
    private @Nullable RepairableStorage storage;
    private @Nullable Holdings holdings;
    private @Nullable Scrubber scrubber;
    private @Nullable Repair repair;

    SimRepair(SimCluster cluster, SimProcess process, LogFormat format) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.node = process.node();
        this.process = process;
        this.transport = process.transport();
        this.format = format;
        SimLanes lanes = new SimLanes(process, world, process.random().split("repair"));
        this.link = new RepairLink(SimCluster.NAME, node.id(), transport, lanes);
    }

    private SortedMap<Integer, LogFormat> formats(String owner, IntFunction<Optional<Bytes>> notes) {
        return StoredEngines.read(owner, notes, 0)
                .formats(name -> cluster.engines().logFormat(name, format));
    }

    Storage open(StorageContext context, SimLanes lanes, UUID opening) {
        storage = RepairableStorage.open(node.disk(), context, lanes::disk, opening, this::formats, this::repaired);
        holdings = storage;
        return storage.storage();
    }

    void startScrubbing(ConsensusEngine engine) {
        scrubber = new Scrubber(Objects.requireNonNull(storage), engine, link, PACE, this);
        scrubber.start();
    }

    /** The numbers of the generations whose logs this process holds. */
    Set<Integer> logs() {
        return holdings == null ? Set.of() : holdings.formats().keySet();
    }

    void begin(ConsensusError.Corrupt damage) {
        node.log("repairs its disk: " + damage.message());
        cluster.engines().onStopped(node.id());
        List<Member> members = cluster.members().members();
        try {
            DamagedStorage damaged = DamagedStorage.open(node.disk(), cluster.storageContext(node), this::formats);
            holdings = damaged;
            repair = new Repair(damaged, link, node::log);
            transport.start();
            repair.start(damage, OptionalLong.of(node.durable().position()), members)
                    .whenComplete((source, failure) -> world.timeline.after(1, () -> ended(source, failure)));
        } catch (IOException e) {
            process.ended(new ConsensusError.StorageFailed(e.toString()));
        } catch (ConsensusException e) {
            process.ended(e.error());
        }
    }

    private void ended(Optional<String> source, @Nullable Throwable failure) {
        if (process.isDead()) {
            return;
        }
        if (failure instanceof ConsensusException known) {
            process.ended(known.error());
        } else if (failure != null) {
            world.fail("the repair of node " + node.id() + " threw " + failure, failure);
        } else {
            source.ifPresent(this::count);
            process.end(node.drawCrashMode());
        }
    }

    private void count(String source) {
        node.log("is repaired with " + source);
        world.stats.count(
                source.contains("snapshot")
                        ? Metric.REPAIRS_WITH_SNAPSHOT
                        : source.contains("command") ? Metric.REPAIRS_WITH_COMMANDS : Metric.REPAIRS_FROM_OWN_FILES);
    }

    long awaitedPosition() {
        return repair == null ? 0 : repair.awaitedPosition();
    }

    @Override
    public long scrubState() {
        return 0;
    }

    @Override
    public void proposeBlank() {
        cluster.workload().proposeUnwatched(process);
    }

    @Override
    public void withdraw(ConsensusError why) {
        transport.close();
    }

    @Override
    public void repaired(String what) {
        node.log(what);
        world.stats.count(Metric.REPAIRS_FROM_OWN_FILES);
    }

    @Override
    public void stop(ConsensusError why) {
        if (why instanceof ConsensusError.Corrupt) {
            world.stats.count(Metric.DAMAGE_FOUND_BY_SCRUB);
        }
        world.timeline.after(1, () -> process.ended(why));
    }

    void close() {
        if (scrubber != null) {
            scrubber.close();
        }
    }
}
