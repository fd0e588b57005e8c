package io.quorate.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.NodeId;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.state.TimeOffset;
import io.quorate.kv.v1.ExpiringPut;
import io.quorate.kv.v1.OpenSession;
import io.quorate.kv.v1.ProgramCall;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One wrong clock shortens no deadline, whichever nodes run and lead. */
@Tag("slow")
class OneWrongClockTest {
    private static final int WORLDS = Integer.getInteger("quorate.server.worlds", 30);
    private static final long HOUR = 3_600_000;
    private static final long YEAR = 365 * 24 * HOUR;
    private static final long[] ERRORS = {0, 1_500, 3_000, 8_000, 40_000, HOUR, 12 * YEAR};
    private static final long[] OUTAGES = {0, 2_000, 30_000, HOUR / 2, 48 * HOUR};
    private static final long[] PAUSES = {0, 10, 100, 500, 500, 3_000, 15_000};

    /** Clocks within a second count as equal, and readings take a moment to arrive. */
    private static final long SHORTENED_MAX = 1_050;

    private final Map<Integer, NodeConfig> configs = new HashMap<>();
    private Path file;
    private List<String> settings = List.of();
    private ModelCluster cluster;

    @BeforeEach
    void configure(@TempDir Path directory) throws IOException {
        StringBuilder toml = new StringBuilder();
        for (int id = 1; id <= 5; id++) {
            toml.append("[[cluster.members]]\nid = %d\naddress = \"localhost:%d\"\n".formatted(id, id));
        }
        file = Files.writeString(directory.resolve("quorate.toml"), toml);
    }

    private NodeConfig config(int id) {
        return configs.computeIfAbsent(
                id, key -> NodeConfigs.of(new ConfigReader().read(file, Map.of(), settings), NodeId.of(id)));
    }

    @Test
    @Seeded
    void noDeadlineEndsBeforeItsDurationHasPassed(Seeds seeds) {
        AtomicInteger lagging = new AtomicInteger();
        seeds.each(WORLDS, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int size = new int[] {3, 3, 3, 2, 5}[random.nextInt(5)];
            int[] all = IntStream.rangeClosed(1, size).toArray();
            configs.clear();
            settings = List.of("kv.allow_downgrade=" + (seed % 2 == 0));
            begin(size, error(random), random.nextBoolean() ? expiringPut(1) : programCall());
            for (int step = 0; step < 60; step++) {
                act(random, all);
                pass(pick(random, PAUSES));
            }
            cluster.clockErrors[1] = size == 2 ? 0 : cluster.clockErrors[1];
            cluster.start(all);
            cluster.elect(1 + random.nextInt(size));
            pass(8_000);
            succeed(expiringPut(1));

            assertThat(cluster.shortenedMillis()).as("seed " + seed).isLessThan(SHORTENED_MAX);
            assertThat(timeErrorMillis()).as("seed " + seed).isBetween(-2_100L, 2_100L);
            lagging.addAndGet(cluster.state.timeOffset().millis() < 0 ? 1 : 0);
        });
        assertThat(lagging.get()).as("worlds in which the time fell behind").isGreaterThan(WORLDS / 10);
    }

    @Test
    void readingFromBeforeAllClocksWereSetBackDoesNotConfirmAWrongOne() {
        begin(3, 0, expiringPut(1));
        cluster.cutOff(3);
        Arrays.fill(cluster.clockErrors, -8 * HOUR);
        cluster.clockErrors[3] += HOUR;
        cluster.elect(1);
        pass(8_000);
        succeed(expiringPut(HOUR / 2));
        assertThat(cluster.state.timeOffset().millis()).isGreaterThan(7 * HOUR);

        cluster.start(3);
        cluster.stop(2);
        pass(3_000);
        cluster.elect(3);
        pass(1_000);
        succeed(expiringPut(1));

        assertThat(cluster.shortenedMillis()).isLessThan(SHORTENED_MAX);
    }

    private void act(SplittableRandom random, int[] all) {
        int node = 1 + random.nextInt(all.length);
        switch (random.nextInt(12)) {
            case 0 -> cluster.clockErrors[1] = error(random);
            case 1 -> cluster.stop(node);
            case 2 -> cluster.cutOff(node);
            case 3, 4 -> cluster.start(node);
            case 5, 6 -> {
                // One node may run on by itself, and so keep its estimate of the time.
                boolean isOneLeft = random.nextInt(3) == 0;
                cluster.cutOff(node);
                cluster.stop(
                        IntStream.of(all).filter(id -> !isOneLeft || id != node).toArray());
                pass(isOneLeft ? pick(random, PAUSES) : pick(random, OUTAGES));
                cluster.start(IntStream.of(all).filter(id -> id != node).toArray());
            }
            case 7 -> cluster.elect(node);
            default -> {}
        }
        if (cluster.leader().isEmpty()) {
            cluster.elect(1 + random.nextInt(all.length));
        }
        WriteRequest.Builder[] requests = {plainPut(), openSession(), expiringPut(20_000)};
        if (random.nextBoolean()) {
            cluster.leader().ifPresent(leader -> leader.write(requests[random.nextInt(3)]));
        }
        assertThat(cluster.state.timeMillis() - cluster.state.timeOffset().millis())
                .as("the time that absolute deadlines are compared with")
                .isLessThan(cluster.trueMillis() + SHORTENED_MAX);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lockLastsWhenTheThirdClockReturns(boolean mayBeDowngraded) {
        settings = List.of("kv.allow_downgrade=" + mayBeDowngraded);
        begin(3, -HOUR);
        restartWithoutThird();
        succeed(expiringPut(25_000));
        cluster.start(3);

        pass(24_000);
        assertThat(cluster.state.programs().deadlines().next()).isNotEqualTo(Keyspace.NEVER);
        pass(1_000);
        assertThat(cluster.state.programs().deadlines().next()).isEqualTo(Keyspace.NEVER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sessionOutlastsItsLeaderThoughTheThirdNodeHadNeverRun(boolean mayBeDowngraded) {
        settings = List.of("kv.allow_downgrade=" + mayBeDowngraded);
        cluster = new ModelCluster(3, this::config);
        cluster.clockErrors[1] = -HOUR;
        cluster.start(1, 2);
        cluster.elect(1);
        succeed(openSession());
        cluster.stop(1, 2);
        cluster.start(1, 2, 3);
        pass(2_000);
        cluster.elect(3);
        succeed(openSession());

        assertThat(cluster.shortenedMillis()).isLessThan(100);
    }

    @Test
    void clockThatComesBackInPartDuringARestartAdvancesNothing() {
        begin(3, -HOUR);
        restartWithoutThird();
        succeed(openSession());
        cluster.stop(1, 2);
        cluster.clockErrors[1] = -20_000;
        cluster.start(1, 2);
        cluster.elect(1);
        succeed(openSession());

        assertThat(cluster.shortenedMillis()).isLessThan(100);
    }

    @Test
    void newLeaderAdvancesNothingBeforeItHasAppliedTheLag() {
        begin(3, -HOUR);
        pass(2_000);
        cluster.cutOff(3);
        cluster.stop(1, 2);
        pass(30_000);
        cluster.start(1, 2);
        cluster.elect(2);
        succeed(openSession());
        cluster.start(3);
        cluster.elect(3);
        succeed(plainPut());

        assertThat(cluster.shortenedMillis()).isLessThan(100);
    }

    @Test
    void outageCountsIfNoDeadlineWasSetBeforeTheThirdClockReturned() {
        begin(3, -HOUR);
        restartWithoutThird();
        succeed(plainPut());
        cluster.start(3);
        pass(2_000);
        succeed(openSession());

        assertThat(cluster.state.timeOffset()).isEqualTo(TimeOffset.NONE);
        assertThat(timeErrorMillis()).isBetween(-100L, 100L);
    }

    @Test
    void outageCountsIfTheWrongOneOfTwoClocksIsAhead() {
        begin(3, YEAR);
        restartWithoutThird();
        succeed(openSession());

        assertThat(cluster.trueMillis() - cluster.state.timeMillis()).isBetween(0L, 1_000L);
    }

    @Test
    void clusterThatBeganWithTwoNodesKeepsItsTimeWhenTheThirdComes() {
        cluster = new ModelCluster(3, this::config);
        cluster.clockErrors[1] = -HOUR;
        cluster.start(1, 2);
        cluster.elect(1);
        succeed(openSession());
        cluster.start(3);
        pass(2_000);
        cluster.elect(3);
        succeed(openSession());

        assertThat(cluster.shortenedMillis()).isLessThan(100);
        assertThat(timeErrorMillis()).isBetween(-100L, 100L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, YEAR})
    void firstReadOfANewLeaderSeesTheOutageButNoWrongClock(long error) {
        begin(3, error, programCall());
        cluster.stop(1, 2, 3);
        pass(30_000);
        cluster.start(1, 2);
        pass(2_000);
        cluster.elect(1);

        CompletableFuture<Long> seen = cluster.leader().orElseThrow().queryMillis();
        pass(100);

        assertThat(cluster.trueMillis() - seen.getNow(0L)).isBetween(0L, 200L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, YEAR})
    void readsOfANodeThatRunsAloneSeeTimePassButNotItsClock(long error) {
        begin(3, error);
        cluster.stop(1, 2, 3);
        cluster.start(1);
        pass(30_000);

        long seen = cluster.connected(1).orElseThrow().clocks.readMillis();

        assertThat(cluster.trueMillis() - seen).isBetween(0L, 2_000L);
    }

    private void begin(int size, long errorOfFirstClock) {
        begin(size, errorOfFirstClock, expiringPut(1));
    }

    /** Starts all nodes, and makes the first call of its kind, which needs them all. */
    private void begin(int size, long errorOfFirstClock, WriteRequest.Builder call) {
        cluster = new ModelCluster(size, this::config);
        cluster.clockErrors[1] = errorOfFirstClock;
        cluster.start(IntStream.rangeClosed(1, size).toArray());
        cluster.elect(1);
        succeed(call);
    }

    private void restartWithoutThird() {
        cluster.stop(1, 2, 3);
        pass(30_000);
        cluster.start(1, 2);
        cluster.elect(2);
    }

    private void succeed(WriteRequest.Builder request) {
        CompletableFuture<?> reply = cluster.leader().orElseThrow().write(request);
        pass(600);
        assertThat(reply).isCompleted();
    }

    private void pass(long millis) {
        cluster.timers.advance(millis);
    }

    private long timeErrorMillis() {
        return cluster.leader().orElseThrow().clocks.clusterMillis() - cluster.trueMillis();
    }

    private static long error(SplittableRandom random) {
        return pick(random, ERRORS) * (random.nextInt(3) == 0 ? 1 : -1);
    }

    private static long pick(SplittableRandom random, long[] values) {
        return values[random.nextInt(values.length)];
    }

    private static WriteRequest.Builder plainPut() {
        return WriteRequest.newBuilder()
                .setPut(Put.newBuilder().setColumnFamily("default").setKey(ByteString.copyFromUtf8("plain")));
    }

    private static WriteRequest.Builder programCall() {
        return WriteRequest.newBuilder().setProgramCall(ProgramCall.newBuilder().setProgram(ModelCluster.PROGRAM));
    }

    private static WriteRequest.Builder openSession() {
        return WriteRequest.newBuilder().setOpenSession(OpenSession.newBuilder().setLeaseMillis(60_000));
    }

    private static WriteRequest.Builder expiringPut(long millis) {
        return WriteRequest.newBuilder()
                .setExpiringPut(ExpiringPut.newBuilder()
                        .setColumnFamily("default")
                        .setKey(ByteString.copyFromUtf8("lock"))
                        .setTtlMillis(millis));
    }
}
