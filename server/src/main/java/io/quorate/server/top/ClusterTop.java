package io.quorate.server.top;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopRequest;
import io.quorate.kv.v1.TopStoredKeys;
import io.quorate.server.group.KvGroup;
import io.quorate.server.meter.KeyCounts;
import io.quorate.server.meter.Meters;
import io.quorate.server.meter.Subjects;
import io.quorate.server.status.StatusAssembler;
import io.quorate.server.thread.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Answers {@code quorate top}, with the requests of all members and the keys of this node's state. It asks the members
 * over the peer transport, so it needs no credentials and no leader. Its callers check the right to see keys.
 */
public final class ClusterTop {

    private static final long PEER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** How long a reply waits for a scan or a count; it then has what is known. */
    private static final long KEYS_WAIT_MILLIS = 1_500;

    private final NodeId self;
    private final Meters meters;
    private final KeyCounts counts;
    private final StatusAssembler status;
    private final KvGroup group;
    private final VersionedStore store;
    private final Scheduler scheduler;
    private final Executor readers;
    private final Map<String, LargestKeys> scans = new ConcurrentHashMap<>();

    public ClusterTop(Meters meters, KeyCounts counts, StatusAssembler status, KvGroup group, VersionedStore store) {
        this.self = group.node().config().self();
        this.meters = meters;
        this.counts = counts;
        this.status = status;
        this.group = group;
        this.store = store;
        this.scheduler = group.node().scheduler();
        this.readers = group.node().readers().forQueries();
    }

    public CompletionStage<TopReply> answer(TopRequest request) {
        boolean withKeys = request.getWithKeys();
        CompletableFuture<TopReply> own =
                CompletableFuture.supplyAsync(() -> TopReplies.ofNode(self.value(), meters.all(), withKeys), readers);
        if (request.getLocal()) {
            return own;
        }
        List<CompletableFuture<TopReply>> parts = new ArrayList<>(List.of(own));
        parts.add(CompletableFuture.supplyAsync(() -> refreshKeys(withKeys), readers)
                .thenCompose(Function.identity())
                .thenApply(done -> storedKeys(withKeys)));
        for (Member member : group.engine().status().membership().members()) {
            if (!member.id().equals(self)) {
                parts.add(ask(member.id(), request.toBuilder().setLocal(true).build()));
            }
        }
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(
                        done -> TopReplies.merge(
                                parts.stream().map(CompletableFuture::join).toList()),
                        readers);
    }

    private CompletableFuture<TopReply> ask(NodeId peer, TopRequest request) {
        TopReply missing = TopReply.newBuilder().addMissingNodes(peer.value()).build();
        return group.peerForwarding()
                .call(peer, KvMethod.TOP, request, PEER_TIMEOUT_NANOS)
                .exceptionally(failure -> missing);
    }

    private CompletableFuture<Void> refreshKeys(boolean withKeys) {
        List<CompletableFuture<Void>> work = new ArrayList<>();
        for (RequestMeter meter : meters.all()) {
            if (meter != meters.ofNative()) {
                work.add(counts.refresh(meter, store.appliedPosition()).toCompletableFuture());
            }
            if (withKeys) {
                scanOf(meter).ifPresent(scan -> work.add(scan.refresh().toCompletableFuture()));
            }
        }
        CompletableFuture<Void> done = CompletableFuture.allOf(work.toArray(CompletableFuture<?>[]::new));
        scheduler.after(KEYS_WAIT_MILLIS, () -> done.complete(null));
        return done;
    }

    private Optional<LargestKeys> scanOf(RequestMeter meter) {
        return meter.storedKeys()
                .map(keys -> scans.computeIfAbsent(
                        meter.protocol(), absent -> new LargestKeys(keys, store::appliedPosition, scheduler)));
    }

    private TopReply storedKeys(boolean withKeys) {
        StatusReply.Builder node = status.get();
        Map<String, Long> known = new HashMap<>(node.getProtocolKeysMap());
        if (node.hasKeys()) {
            known.put(Meters.NATIVE, node.getKeys());
        }
        TopReply.Builder reply = TopReply.newBuilder();
        for (RequestMeter meter : meters.all()) {
            scanOf(meter).ifPresent(scan -> {
                TopStoredKeys.Builder stored = reply.addStoredBuilder().setProtocol(meter.protocol());
                Optional.ofNullable(known.get(meter.protocol())).ifPresent(stored::setCount);
                if (withKeys) {
                    addLargest(stored, scan.found());
                }
            });
        }
        return reply.build();
    }

    private static void addLargest(TopStoredKeys.Builder stored, LargestKeys.Found found) {
        stored.setScanned(found.scanned());
        found.ageNanos().ifPresent(nanos -> stored.setAgeMillis(TimeUnit.NANOSECONDS.toMillis(nanos)));
        if (found.ageNanos().equals(OptionalLong.of(0)) && stored.getProtocol().equals(Meters.NATIVE)) {
            // The scan is exact, and the store's count is an estimate.
            stored.setCount(found.scanned());
        }
        for (StoredKeys.Size size : found.largest()) {
            stored.addLargestBuilder()
                    .setSubject(Subjects.ofKey(stored.getProtocol(), size.name()))
                    .setBytes(size.bytes())
                    .setKind(size.type());
        }
    }
}
