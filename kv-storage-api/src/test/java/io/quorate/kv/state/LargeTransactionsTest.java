package io.quorate.kv.state;

import static io.quorate.kv.state.ProgramRig.MAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The work of a transaction grows with its size, not with the square of it. The limit on a test's processor time is far
 * above the first, and below the second.
 */
@Timeout(120)
class LargeTransactionsTest {

    private final List<String> storeCalls = new ArrayList<>();
    private final ProgramRig rig = new ProgramRig(MemoryStores.observed(MemoryStores.open(), storeCalls::add));

    private final long startNanos = processorNanos();

    private static long processorNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @AfterEach
    void assertThatTheWorkWasLinear() {
        assertThat(Duration.ofNanos(processorNanos() - startNanos)).isLessThan(Duration.ofSeconds(20));
    }

    private static Mutation put(Bytes key) {
        return new Mutation.Put(MAIN, key, Bytes.EMPTY);
    }

    private static KeyRange range(long begin, long end) {
        return new KeyRange(MAIN, Layout.number(begin), Optional.of(Layout.number(end)));
    }

    private static Mutation clear(KeyRange range) {
        return new Mutation.DeleteRange(MAIN, range.begin(), range.end());
    }

    private KvOutcome commit(Stream<Mutation> mutations) {
        return rig.apply(new KvCommand.Commit(Transaction.blind(mutations.toArray(Mutation[]::new))));
    }

    private KvOutcome commitReads(long readVersion, List<KeyRange> reads) {
        return rig.apply(
                new KvCommand.Commit(new Transaction(OptionalLong.of(readVersion), reads, List.of(), List.of())));
    }

    @Test
    void manyRangeDeletesAfterManyPutsScanTheStoreOnce() {
        int half = Transaction.MUTATIONS_MAX / 2;
        storeCalls.clear();

        commit(Stream.concat(
                IntStream.range(0, half).mapToObj(i -> put(Layout.number(i))),
                Collections.nCopies(half, clear(range(1, half))).stream()));

        assertThat(storeCalls).containsOnlyOnce("read");
        assertThat(rig.versions.get(MAIN, Layout.number(0))).isPresent();
        assertThat(rig.versions.get(MAIN, Layout.number(1))).isEmpty();
    }

    @Test
    void keysWithTheSameHashCodeAreNoSlower() {
        Stream<Mutation> colliding = IntStream.range(0, Transaction.MUTATIONS_MAX)
                .mapToObj(bits -> put(Bytes.utf8(Integer.toBinaryString(bits | 1 << 16)
                        .replace("0", "Aa")
                        .replace("1", "BB"))));

        assertThat(commit(colliding)).isInstanceOf(KvOutcome.Done.class);
    }

    @Test
    void manyReadsOfOneRangeAreCheckedOnce() {
        commit(IntStream.range(0, 60_000).mapToObj(i -> clear(range(2L * i, 2L * i + 1))));
        commit(IntStream.range(0, 15_000).mapToObj(i -> put(Layout.number(i))));
        commit(Stream.of(put(Layout.number(1 << 20))));

        assertThat(commitReads(2, Collections.nCopies(10_000, range(0, 1 << 20))))
                .isInstanceOf(KvOutcome.Done.class);
    }

    @Test
    void manyReadsReportTheConflictOfTheFirstThatHasOne() {
        Random random = new Random(1);
        for (int i = 0; i < 40; i++) {
            int at = random.nextInt(2_000);
            commit(Stream.of(i % 2 == 0 ? put(Layout.number(at)) : clear(range(at, at + 3L))));
        }
        for (int round = 0; round < 200; round++) {
            long readVersion = 30L + random.nextInt(10);
            List<KeyRange> reads = random.ints(20, 0, 2_000)
                    .mapToObj(at -> range(at, at + (long) random.nextInt(300)))
                    .toList();

            assertThat(errorOf(commitReads(readVersion, reads)))
                    .isEqualTo(reads.stream()
                            .flatMap(read -> errorOf(commitReads(readVersion, List.of(read))).stream())
                            .findFirst());
        }
    }

    private static Optional<KvError> errorOf(KvOutcome outcome) {
        return outcome instanceof KvOutcome.Rejected rejected ? Optional.of(rejected.error()) : Optional.empty();
    }
}
