package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import io.quorate.testkit.net.TcpProxy;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Large results, slow calls and thin links, at a real client port. */
@Tag("slow")
@Timeout(120)
class RemotePressureTest {

    private static final Codec<byte[]> RAW = Codec.of(bytes -> bytes, bytes -> bytes);
    private static final NamedQuery<Long, Long> SLOW = NamedQuery.of("slow", Codec.LONG, Codec.LONG);

    /** A replica may be silent for a quarter of this. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private static final int BUSY_SECONDS = 4;
    private static final int LINK_BYTES_PER_SECOND = 500_000;

    /** A command begins with the size of its result, which begins with the number of commands. */
    private static final class Padder extends TypedStateMachine<byte[], byte[]> {
        final AtomicInteger slowQueries = new AtomicInteger();
        private long count;

        Padder() {
            super(RAW, RAW);
            declareQuery(SLOW, seconds -> {
                slowQueries.incrementAndGet();
                Thread.sleep(Duration.ofSeconds(seconds));
                return count;
            });
        }

        @Override
        protected byte[] execute(byte[] command) {
            return ByteBuffer.allocate(ByteBuffer.wrap(command).getInt())
                    .putLong(++count)
                    .array();
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(count);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            count = in.readLong();
        }
    }

    private final OpenParts parts = new OpenParts();
    private final Padder padder = new Padder();

    @TempDir
    private Path folder;

    private Replica replica;
    private TcpProxy link;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        List<Integer> ports = UnusedPorts.find(2);
        String port = "127.0.0.1:" + ports.get(1);
        link = parts.add(TcpProxy.to(port));
        replica = parts.add(Replica.builder(NodeId.of(1), Member.voters("127.0.0.1:" + ports.get(0)), folder, padder)
                .engine("raft")
                .transport("thrift")
                .limits(SubmitLimits.DEFAULT.withTimeout(NodeCluster.PATIENCE))
                .clientPort(port, Map.of("advertise", link.address()))
                .start());
        replica.awaitLeader(NodeCluster.PATIENCE);
    }

    @AfterEach
    void close() {
        parts.close();
    }

    private RemoteGroup<byte[], byte[]> connect(Duration timeout) {
        RemoteGroup<byte[], byte[]> group = parts.add(
                        RemoteClient.builder(link.address()).timeout(timeout).connect())
                .typed(RAW, RAW);
        join(group.submit(command(Integer.BYTES, Long.BYTES)));
        return group;
    }

    private static byte[] command(int bytes, int resultBytes) {
        return ByteBuffer.allocate(bytes).putInt(resultBytes).array();
    }

    /** Submits more results at once than a session may keep, and returns their counts. */
    private static List<Long> burst(Function<byte[], CompletionStage<byte[]>> submit) {
        List<CompletionStage<Long>> counts = IntStream.range(0, 60)
                .mapToObj(i -> submit.apply(command(Integer.BYTES, 1_000_000))
                        .thenApply(result -> ByteBuffer.wrap(result).getLong()))
                .toList();
        return counts.stream().map(NodeCluster::join).toList();
    }

    @Test
    void aBurstOfLargeResultsIsServedInItsOrder() {
        RemoteGroup<byte[], byte[]> group = connect(NodeCluster.PATIENCE);

        assertThat(burst(group::submit))
                .isEqualTo(LongStream.rangeClosed(2, 61).boxed().toList());
        assertThat(burst(replica.typed(padder)::submit))
                .isEqualTo(LongStream.rangeClosed(62, 121).boxed().toList());
    }

    @Test
    void aSlowQueryRunsOnce() {
        assertThat(join(connect(TIMEOUT).query(SLOW, (long) BUSY_SECONDS))).isEqualTo(1);
        assertThat(padder.slowQueries).hasValue(1);
    }

    @Test
    void aLargeCommandCrossesAThinLinkOnce() {
        RemoteGroup<byte[], byte[]> group = connect(TIMEOUT);
        int bytes = BUSY_SECONDS * LINK_BYTES_PER_SECOND;
        link.throttle(TcpProxy.Direction.TO_TARGET, LINK_BYTES_PER_SECOND);

        join(group.submit(command(bytes, Long.BYTES)));

        assertThat(link.bytes(TcpProxy.Direction.TO_TARGET)).isLessThan(bytes * 11L / 10);
    }

    @Test
    void aLargeResultCrossesAThinLinkOnce() {
        RemoteGroup<byte[], byte[]> group = connect(TIMEOUT);
        int bytes = BUSY_SECONDS * LINK_BYTES_PER_SECOND;
        link.throttle(TcpProxy.Direction.FROM_TARGET, LINK_BYTES_PER_SECOND);

        // A second copy would be ahead of the next result.
        assertThat(join(group.submit(command(Integer.BYTES, bytes)))).hasSize(bytes);
        join(group.submit(command(Integer.BYTES, Long.BYTES)));

        assertThat(link.bytes(TcpProxy.Direction.FROM_TARGET)).isLessThan(bytes * 11L / 10);
    }
}
