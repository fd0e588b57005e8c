package io.quorate.simulation.etcd;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.WatchSink;
import io.quorate.kv.etcd.store.WatchStream;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.WatchCancelRequest;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchProgressRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.testkit.sim.SimRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A client with one stream of watches. It sometimes stalls, moves to another node, and resumes there after the last
 * revision that it has seen. Its events must equal the model's history.
 */
final class WatchClient {

    private static final int WATCHES_MAX = 4;

    private static final class Watch {
        final KeySpan span;
        final WatchCreateRequest.Builder request;

        /** The first revision that it has not seen; 0 until a watch of the present is created. */
        long next;

        /** The highest revision that the node had returned when the watch was requested. */
        long returned;

        boolean isCreated;

        Watch(KeySpan span, WatchCreateRequest.Builder request, long next) {
            this.span = span;
            this.request = request;
            this.next = next;
        }
    }

    private final EtcdWorld world;
    private final SimRandom random;
    private final Map<Long, Watch> watches = new LinkedHashMap<>();
    private Connection connection;
    private long ids;

    WatchClient(EtcdWorld world, SimRandom random) {
        this.world = world;
        this.random = random;
    }

    /** Each node calls this regularly. */
    void tick(EtcdNode node) {
        boolean isCalm = node.host().haveFaultsStopped();
        if (connection == null || connection.node.host().isDead() || (!isCalm && random.chance(0.002))) {
            connect(node);
        }
        if (!connection.node.equals(node)) {
            return;
        }
        if (connection.isReady ? !isCalm && random.chance(0.02) : isCalm || random.chance(0.01)) {
            connection.isReady = !connection.isReady;
            connection.stream.onReady();
        }
        if (random.chance(0.1)) {
            connection.stream.request(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }
        if (!isCalm && random.chance(watches.size() < WATCHES_MAX ? 0.1 : 0.01)) {
            replaceWatch();
        }
    }

    private void connect(EtcdNode node) {
        if (connection != null && !connection.node.host().isDead()) {
            connection.stream.close();
        }
        connection = new Connection(node);
        watches.values().forEach(this::create);
    }

    private void replaceWatch() {
        if (watches.size() == WATCHES_MAX) {
            long oldest = watches.keySet().iterator().next();
            watches.remove(oldest);
            connection.stream.request(WatchRequest.newBuilder()
                    .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(oldest))
                    .build());
        }
        KeySpan span = world.requests.span();
        WatchCreateRequest.Builder request = WatchCreateRequest.newBuilder()
                .setWatchId(++ids)
                .setKey(Protos.of(span.key()))
                .setRangeEnd(Protos.of(span.rangeEnd()))
                .setPrevKv(random.chance(0.5))
                .setProgressNotify(random.chance(0.5));
        if (random.chance(0.2)) {
            request.addFiltersValue(random.below(2));
        }
        Watch watch = new Watch(span, request, random.chance(0.4) ? 0 : world.requests.revision());
        watches.put(ids, watch);
        create(watch);
    }

    private void create(Watch watch) {
        watch.isCreated = false;
        watch.returned = world.returnedBy(connection.node);
        connection.stream.request(WatchRequest.newBuilder()
                .setCreateRequest(watch.request.setStartRevision(watch.next))
                .build());
    }

    private List<Event> expected(Watch watch, long lastRevision) {
        return world.model.events(watch.next, lastRevision).stream()
                .filter(event -> EtcdModel.isIn(watch.span, event.getKv().getKey()))
                // The number of a filter is that of the type which it removes.
                .filter(event -> !watch.request.getFiltersValueList().contains(event.getTypeValue()))
                .map(event -> watch.request.getPrevKv()
                        ? event
                        : event.toBuilder().clearPrevKv().build())
                .toList();
    }

    Optional<String> pendingGoal() {
        return watches.values().stream()
                .filter(watch -> !watch.isCreated
                        || !expected(watch, world.model.revision()).isEmpty())
                .map(watch -> "a watch has not got its events from revision " + watch.next + " on")
                .findFirst();
    }

    private final class Connection implements WatchSink {
        final EtcdNode node;
        final WatchStream stream;
        boolean isReady = true;
        boolean hasResponded;

        Connection(EtcdNode node) {
            this.node = node;
            this.stream = node.store().watch(this);
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void fail(EtcdException failure) {
            // A node that finds no leader after its start turns its streams away.
            if (hasResponded || failure.code() != EtcdException.Code.UNAVAILABLE) {
                node.host().fail("a stream has ended: " + failure.getMessage());
            } else if (equals(connection)) {
                connection = null;
            }
        }

        @Override
        public void send(WatchResponse response) {
            hasResponded = true;
            if (!equals(connection)) {
                return;
            }
            long revision = response.getHeader().getRevision();
            Watch watch = watches.get(response.getWatchId());
            require(revision <= world.model.revision(), "a header is in the future", response);
            if (response.getWatchId() == -1) {
                require(!response.getCanceled(), "a watch was refused", response);
                watches.values().stream().filter(each -> each.isCreated).forEach(each -> advance(each, response));
                world.note("progress of a stream");
            } else if (watch != null) {
                receive(watch, response);
            }
        }

        private void receive(Watch watch, WatchResponse response) {
            long revision = response.getHeader().getRevision();
            require(response.getCreated() != watch.isCreated, "a watch must be created first, and once", response);
            if (response.getCreated()) {
                require(
                        revision >= watch.returned,
                        "a watch begins before a revision that its node has returned",
                        response);
                watch.isCreated = true;
                watch.next = watch.next == 0 ? revision + 1 : watch.next;
            } else if (response.getCanceled()) {
                long compacted = response.getCompactRevision();
                require(
                        watch.next < compacted && compacted <= world.model.compacted(),
                        "a watch was cancelled without need",
                        response);
                watches.remove(response.getWatchId());
                world.note("a compacted watch");
            } else {
                advance(watch, response);
            }
        }

        /** Each response promises all events up to its revision. */
        private void advance(Watch watch, WatchResponse response) {
            long revision = response.getHeader().getRevision();
            require(revision >= watch.next - 1, "a watch goes back from revision " + watch.next, response);
            List<Event> expected = expected(watch, revision);
            require(
                    response.getEventsList().equals(expected),
                    response.getEventsCount() == 0
                            ? "progress has overtaken an event"
                            : "a watch differs from the history",
                    response);
            watch.next = revision + 1;
            if (node.store().counts().slowWatches() > 0) {
                world.note("a slow watch");
            }
        }

        private void require(boolean holds, String rule, WatchResponse response) {
            if (!holds) {
                node.host().fail(rule + ": " + response);
            }
        }
    }
}
