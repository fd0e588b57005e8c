package io.quorate.server.disk;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageProvider;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.Part;
import io.quorate.server.disk.Reserve.Room;
import io.quorate.server.disk.Writers.Disk;
import io.quorate.server.disk.Writers.Voter;
import io.quorate.server.thread.DaemonThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the disk of a node. While there is no room for writes, a leader refuses them, or lets a
 * node lead that has room.
 */
public final class DiskWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    private static final long PERIOD_MILLIS = 1_000;

    /** The number of periods between two sums of the data's size, since there may be many files. */
    private static final int PERIODS_OF_DATA = 10;

    /** The setting of a storage that makes its log of files of this size. */
    private static final String SEGMENT_BYTES = "segment_bytes";

    private final NodeConfig config;
    private final Reserve reserve;
    private final DataFiles data;
    private final PeerDisks peers;
    private final ScheduledExecutorService thread;
    private volatile Room room = Room.UNLIMITED;

    /** Negative while unknown. */
    private volatile long dataBytes = -1;

    private int periods;
    private boolean isHandingOver;
    private boolean refuses;
    private long proposals;

    /**
     * Checks the disk for the first time. Create it before any other part of the node is opened,
     * since on a full disk these need the reserve.
     */
    public DiskWatch(NodeConfig config) {
        this.config = config;
        this.peers = new PeerDisks(config.clients().asClient());
        this.data = new DataFiles(config.dataDirectory());
        this.reserve = new Reserve(new FileVolume(config.dataDirectory()), segmentBytes(config));
        this.thread =
                Executors.newSingleThreadScheduledExecutor(
                        DaemonThreads.named("disk-" + config.self()));
        look(reserve::open);
    }

    /** The room that the log needs at once to continue; 0 if it needs none on a disk. */
    private static long segmentBytes(NodeConfig config) {
        StorageProvider provider = Providers.storages().named(config.storage());
        Settings settings = Settings.of(provider, config.settingsOf(Part.STORAGE));
        return settings.keys().contains(SEGMENT_BYTES) ? settings.size(SEGMENT_BYTES) : 0;
    }

    /** Why this node should not take on work that needs room; empty if it has room. */
    public Optional<String> lackOfRoom() {
        Room now = room;
        return now.full()
                ? Optional.of("has a full disk: " + now.figures() + "; make room first")
                : Optional.empty();
    }

    /** Adds the state of the disk to a status. */
    public StatusReply.Builder addTo(StatusReply.Builder status) {
        Room now = room;
        if (now.full()) {
            status.setExplanation(status.getExplanation() + "; its disk is full: " + now.figures());
        }
        if (dataBytes >= 0) {
            status.setDataBytes(dataBytes);
        }
        return status.setDiskSize(now.sizeBytes())
                .setDiskFree(now.freeBytes())
                .setDiskFull(now.full());
    }

    /** Watches the disk of a node that runs alone. */
    public void watch(Consumer<Optional<ConsensusError>> refuseWrites) {
        every(
                () ->
                        refuseWrites.accept(
                                Writers.of(
                                                config.self(),
                                                List.of(new Voter(config.self(), ownDisk())),
                                                id -> 0)
                                        .refusal()));
    }

    /**
     * Watches the disk of a member.
     *
     * @param membership the members with their addresses for clients
     * @param refuseWrites takes why this node refuses writes while it leads; empty if it does not
     */
    public void watch(
            ConsensusEngine engine,
            Supplier<Membership> membership,
            Consumer<Optional<ConsensusError>> refuseWrites) {
        every(() -> lead(engine, membership.get(), refuseWrites));
    }

    private void every(Runnable decide) {
        thread.scheduleWithFixedDelay(
                () -> {
                    try {
                        look(reserve::look);
                        decide.run();
                        addUpData();
                    } catch (RuntimeException e) {
                        LOG.warn("node {} cannot watch its disk", config.self(), e);
                    }
                },
                0,
                PERIOD_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private void addUpData() {
        if (periods++ % PERIODS_OF_DATA != 0) {
            return;
        }
        try {
            dataBytes = data.bytes();
        } catch (IOException e) {
            LOG.debug("node {} cannot add up its files", config.self(), e);
        }
    }

    private interface Look {
        Room at() throws IOException;
    }

    private void look(Look look) {
        Room before = room;
        try {
            room = look.at();
        } catch (IOException e) {
            LOG.warn("node {} cannot look at its disk: {}", config.self(), e.toString());
            return;
        }
        tell(before, room);
    }

    private void tell(Room before, Room now) {
        if (now.full() && !before.full()) {
            LOG.error(
                    "node {} has no room for writes: in {} {}; reads go on, and writes as soon as"
                            + " there is room",
                    config.self(),
                    config.dataDirectory(),
                    now.figures());
        } else if (!now.full() && before.full()) {
            LOG.info("node {} has room for writes again", config.self());
        } else if (now.low() && !before.low()) {
            LOG.warn(
                    "node {} will soon have no room for writes: in {} {}",
                    config.self(),
                    config.dataDirectory(),
                    now.figures());
        }
    }

    private Disk ownDisk() {
        return room.full() ? Disk.FULL : Disk.ROOM;
    }

    private void lead(
            ConsensusEngine engine,
            Membership membership,
            Consumer<Optional<ConsensusError>> refuseWrites) {
        EngineStatus status = engine.status();
        long before = proposals;
        proposals = engine.counters().getOrDefault("proposals", 0L);
        if (!status.leading()) {
            peers.forget();
            refuses = false;
            refuseWrites.accept(Optional.empty());
            return;
        }
        if (proposals == before && !refuses && !room.full()) {
            return;
        }
        List<Voter> voters = new ArrayList<>();
        for (Member member : membership.members()) {
            if (member.id().equals(config.self())) {
                voters.add(new Voter(member.id(), ownDisk()));
            } else if (member.isVoter()) {
                peers.ask(member);
                peers.last(member.id()).ifPresent(disk -> voters.add(new Voter(member.id(), disk)));
            }
        }
        if (voters.size() < membership.voters().size()) {
            // A new leader decides once it has an answer from each other voter, or knows that the
            // voter does not answer.
            return;
        }
        Writers writers = Writers.of(config.self(), voters, id -> matched(status, id));
        refuses = writers.refusal().isPresent();
        refuseWrites.accept(writers.refusal());
        writers.successor().ifPresent(successor -> handOver(engine, successor));
    }

    private static long matched(EngineStatus status, NodeId voter) {
        return status.peers().stream()
                .filter(peer -> peer.id().equals(voter))
                .mapToLong(EngineStatus.Peer::matched)
                .findFirst()
                .orElse(0);
    }

    private void handOver(ConsensusEngine engine, NodeId successor) {
        if (isHandingOver) {
            return;
        }
        isHandingOver = true;
        LOG.info("node {} lets node {} lead, which has room for writes", config.self(), successor);
        engine.transferLeadership(successor)
                .whenCompleteAsync((done, failure) -> handedOver(successor, failure), thread);
    }

    private void handedOver(NodeId successor, @Nullable Throwable failure) {
        isHandingOver = false;
        if (failure != null) {
            LOG.warn(
                    "node {} could not let node {} lead: {}",
                    config.self(),
                    successor,
                    failure.getMessage());
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        peers.close();
    }
}
