package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Replica;
import io.quorate.api.StateLock;
import io.quorate.api.TypedStateMachine;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.application.CallbackThreads;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.support.OpenParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What queries cost a replica when nobody waits for them, or their answers are large. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RemoteQueriesTest {

    private static final Codec<byte[]> RAW = Codec.of(bytes -> bytes, bytes -> bytes);
    private static final NamedQuery<Void, Long> HOLD = NamedQuery.of("hold", Codec.LONG);
    private static final NamedQuery<Long, byte[]> PAD = NamedQuery.of("pad", Codec.LONG, RAW);

    /** A command or the query {@code pad} returns as many bytes as it says. */
    private final class Pads extends TypedStateMachine<Long, byte[]> {
        Pads() {
            super(
                    Codec.of(
                            size -> Codec.LONG.encode(size).toByteArray(),
                            bytes -> Codec.LONG.decode(Bytes.wrap(bytes))),
                    RAW);
            declareQuery(HOLD, none -> hold());
            declareQuery(PAD, size -> {
                begun.incrementAndGet();
                return execute(size);
            });
        }

        @Override
        protected byte[] execute(Long size) {
            return new byte[size.intValue()];
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    private final OpenParts parts = new OpenParts();
    private final Semaphore release = new Semaphore(0);
    private final AtomicInteger begun = new AtomicInteger();
    private final Pads state = new Pads();
    private String port;
    private Replica replica;
    private RemoteGroup<Long, byte[]> group;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        List<String> addresses =
                UnusedPorts.find(2).stream().map(each -> "127.0.0.1:" + each).toList();
        port = addresses.get(1);
        replica = parts.add(Replica.builder(NodeId.of(1), Member.voters(addresses.get(0)), folder, state)
                .engine("raft")
                .transport("thrift")
                .clientPort(port, Map.of("buffered_bytes_max", "8MiB"))
                .start());
        group = connect(Duration.ofMinutes(5)).typed(Codec.LONG, RAW);
        join(group.submit(1L));
    }

    @AfterEach
    void closeAll() {
        release.release(1_000);
        parts.close();
    }

    private RemoteClient connect(Duration timeout) {
        return parts.add(RemoteClient.builder(port).timeout(timeout).connect());
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private long hold() {
        release.acquireUninterruptibly();
        return 0;
    }

    /** Later queries wait for the state, until it is released. */
    private void holdState() {
        group.query(HOLD, null);
        Polling.await("the query to begin", release::hasQueuedThreads);
    }

    /** Returns when the replica has got all that a client has sent: it answers this without the state. */
    private static void flush(RemoteGroup<Long, byte[]> client) {
        NamedQuery<Void, Long> unknown = NamedQuery.of("unknown", Codec.LONG);
        // A client with a short timeout may need several attempts.
        Polling.await(() -> join(client.query(unknown, null).handle((none, failure) -> failure.getMessage()))
                .contains("declares"));
    }

    private void assertNoneHasBegun() {
        release.release();
        join(group.query(PAD, 1L));
        assertThat(begun).hasValue(1);
    }

    @Test
    void cancelledQueryDoesNotRun() {
        holdState();
        CompletableFuture<?> cancelled = group.query(PAD, 1L).toCompletableFuture();
        flush(group);

        cancelled.cancel(false);
        flush(group);

        assertNoneHasBegun();
    }

    @Test
    void queryThatHasTimedOutDoesNotRun() {
        RemoteGroup<Long, byte[]> hasty = connect(Duration.ofSeconds(2)).typed(Codec.LONG, RAW);
        holdState();

        assertThatThrownBy(() -> join(hasty.query(PAD, 1L))).hasCauseInstanceOf(ConsensusException.class);
        flush(hasty);

        assertNoneHasBegun();
    }

    @Test
    void cancelledLocalQueryDoesNotRun() {
        holdState();
        CompletableFuture<?> cancelled =
                replica.readAt(Position.START, begun::incrementAndGet).toCompletableFuture();
        // A callback that follows it shows that the query has reached the queue of the state.
        assertThatThrownBy(() -> join(replica.readAt(new Position(1, 1), () -> 0)))
                .hasCauseInstanceOf(ConsensusException.class);

        cancelled.cancel(false);

        assertNoneHasBegun();
    }

    @Test
    void ownResultsPassRemoteQueriesThatHoldAllTheirThreads() {
        CallbackThreads threads = parts.add(new CallbackThreads(new NodeBudget(Long.MAX_VALUE).requests()));
        Callbacks.Target remote = threads.callRemotely(threads::forCall);
        for (int i = 0; i < 200; i++) {
            remote.execute(this::hold);
        }
        CompletableFuture<Boolean> own = new CompletableFuture<>();

        threads.forCall().execute(() -> own.complete(true));

        assertThat(own.join()).isTrue();
    }

    @Test
    void onlyTheQueriesOfRemoteCallersGiveWayToCommands() {
        CallbackThreads threads = parts.add(new CallbackThreads(new NodeBudget(Long.MAX_VALUE).requests()));
        Callbacks.Target remote = threads.callRemotely(threads::forCall);
        CompletableFuture<Callbacks.Target> following = new CompletableFuture<>();

        remote.execute(() -> following.complete(threads.forCall()));

        assertThat(remote).isInstanceOf(StateLock.Remote.class);
        assertThat(following.join()).isInstanceOf(StateLock.Remote.class);
        assertThat(threads.forCall()).isNotInstanceOf(StateLock.Remote.class);
    }

    @Test
    void oversizedResultIsLostAndTheReplicaGoesOn() {
        assertThatThrownBy(() -> join(replica.typed(state)
                        .submit(Math.max(32 << 20, Runtime.getRuntime().maxMemory() / 8) + 1)))
                .hasMessageContaining("the command was applied")
                .hasMessageContaining("exceeds the limit");
        assertThat(join(group.submit(2L))).hasSize(2);
    }

    @Test
    void oversizedCommandIsRefusedWithoutACopy() {
        byte[] huge = new byte[65 << 20];
        RemoteGroup<Long, byte[]> remote =
                connect(Duration.ofMinutes(5)).typed(Codec.<Long>of(any -> huge, bytes -> 0L), RAW);
        ThreadMXBean meter = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = meter.getCurrentThreadAllocatedBytes();

        List<CompletionStage<?>> refused = List.of(replica.submit(Bytes.wrap(huge)), remote.submit(0L));

        assertThat(meter.getCurrentThreadAllocatedBytes() - before).isLessThan(huge.length);
        for (CompletionStage<?> each : refused) {
            assertThatThrownBy(() -> join(each)).hasMessageContaining("exceeds the limit");
        }
    }

    @Test
    void oversizedAnswerSpeaksOfAQuery() {
        assertThatThrownBy(() -> join(group.query(PAD, 5_000_000L)))
                .hasMessageContaining("the query has run")
                .hasMessageContaining("buffered_bytes_max");
    }
}
