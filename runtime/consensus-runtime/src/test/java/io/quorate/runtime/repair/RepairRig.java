package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.LogFormat;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.LogFormats;
import io.quorate.runtime.storage.RepairableStorage;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.WalNode;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Node 1 with a log of one command, in virtual time. The test speaks for node 2. */
final class RepairRig implements Transport {

    static final ClusterId CLUSTER = new ClusterId("test");
    static final Member SELF = Member.voter(NodeId.of(1), "one");
    static final Member PEER = Member.voter(NodeId.of(2), "two");
    static final String SEGMENT = "0000000000000001.wal";
    static final Bytes COMMAND = Bytes.utf8("command");

    private static final StorageContext CONTEXT = new StorageContext(
            CLUSTER,
            SELF.id(),
            "toy",
            Path.of("nowhere"),
            Settings.of(new WalStorageProvider(), Map.of("segment_bytes", "16KiB")));

    final TestDisk disk = new TestDisk();
    final ManualLanes lanes = new ManualLanes();
    final List<RepairMessage> sent = new ArrayList<>();

    /** The memberships that the log names. */
    List<Membership> logged = List.of();

    List<Member> peers = List.of();
    OptionalLong applied = OptionalLong.of(0);

    /** Whether the format is faulty, and drops the commands that are put into a record. */
    boolean dropsCommands;

    /** The log position that the format reports for the only command. */
    long commandPosition = 1;

    private final LogFormats formats = (owner, notes) -> new TreeMap<>(Map.of(0, new OneCommand()));
    private EnvelopeListener listener = (channel, envelope) -> {};

    RepairRig() {
        try (Storage storage = open().storage();
                ReplicaLog log = storage.openLog(0, new WalNode.Log())) {
            log.append(List.of(Bytes.utf8(":").concat(COMMAND)));
        }
    }

    RepairableStorage open() {
        return RepairableStorage.open(disk, CONTEXT, Runnable::run, new UUID(1, 1), formats, what -> {});
    }

    RepairLink link() {
        return new RepairLink(CLUSTER, SELF.id(), this, lanes);
    }

    /** Loses the log's segment, and begins its repair. */
    CompletableFuture<Optional<String>> repair(Member... configured) throws IOException {
        Repair repair = new Repair(DamagedStorage.open(disk.without(SEGMENT), CONTEXT, formats), link(), what -> {});
        ConsensusError.Corrupt damage = new ConsensusError.Corrupt("disk/" + SEGMENT, 0, "lost");
        CompletionStage<Optional<String>> outcome = repair.start(damage, applied, List.of(configured));
        lanes.runAll();
        return outcome.toCompletableFuture();
    }

    void deliver(RepairMessage message) {
        listener.onEnvelope(
                Channel.BULK, new Envelope(CLUSTER, 0, 0, PEER.id(), SELF.id(), 0, RepairCodec.encode(message)));
        lanes.runAll();
    }

    private final class OneCommand implements LogFormat {
        @Override
        public Bytes substitute(Bytes record, Substitution substitution) {
            Bytes command = substitution.of(commandPosition, 1, record.slice(1, record.size()));
            return record.slice(0, 1).concat(dropsCommands ? Bytes.EMPTY : command);
        }

        @Override
        public List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
            return outlines;
        }

        @Override
        public List<Membership> memberships(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
            return logged;
        }
    }

    @Override
    public void listen(int group, EnvelopeListener newListener) {
        listener = newListener;
    }

    @Override
    public void unlisten(int group) {}

    @Override
    public void start() {}

    @Override
    public String address() {
        return SELF.address();
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return sent.add(RepairCodec.decode(envelope.payload()).orElseThrow());
    }

    @Override
    public int payloadBytesMax() {
        return 1 << 20;
    }

    @Override
    public void updatePeers(List<Member> members) {
        peers = members;
    }

    @Override
    public List<PeerLink> links() {
        return List.of();
    }

    @Override
    public void close() {}
}
