package io.quorate.kv.state;

import static io.quorate.kv.state.ProgramRig.MAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.Transaction;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.ProgramContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExpiryTest {

    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    private final KvStore store = MemoryStores.open();
    private final ProgramRig rig = new ProgramRig(store);

    @Test
    void aTickDeletesAKeyAtItsDeadlineAndOldVersionsKeepIt() {
        rig.putFor(MAIN, A, 100);
        rig.tickAt(1_099);
        assertThat(rig.versions.get(MAIN, A)).contains(A);
        assertThat(rig.deadlines()).isEqualTo(new Deadlines(1_099, 1_100, 1_100));

        rig.tickAt(1_100);

        assertThat(rig.versions.get(MAIN, A)).isEmpty();
        assertThat(rig.versions.get(MAIN, A, 2)).contains(A);
        assertThat(rig.versions.get(MAIN, A, 3)).isEmpty();
        assertThat(rig.deadlines().next()).isEqualTo(Keyspace.NEVER);
    }

    @Test
    void expiryConflictsWithATransactionThatReadTheKey() {
        rig.putFor(MAIN, A, 100);
        rig.tickAt(2_000);
        Transaction late = new Transaction(
                OptionalLong.of(1), List.of(KeyRange.point(MAIN, A)), List.of(), List.of(new Mutation.Put(MAIN, B, B)));

        assertThat(rig.apply(new KvCommand.Commit(late))).isEqualTo(new KvOutcome.Rejected(new KvError.Conflict(1, 2)));
    }

    @Test
    void everyPlainWriteRemovesTheDeadline() {
        for (KvCommand.Action write : List.of(
                new KvCommand.Write(new KvOperation.Put("f", A, A)),
                new KvCommand.Write(new KvOperation.Delete("f", A)),
                new KvCommand.Commit(Transaction.blind(new Mutation.Put("f", A, B))),
                new KvCommand.Commit(Transaction.blind(new Mutation.DeleteRange("f", A, Optional.empty()))),
                new KvCommand.Write(new KvOperation.DropColumnFamily("f")))) {
            rig.apply(new KvCommand.Write(new KvOperation.CreateColumnFamily("f")));
            assertThat(rig.putFor("f", A, 100)).isEmpty();

            rig.apply(write);

            assertThat(rig.deadlines().next()).as("%s", write).isEqualTo(Keyspace.NEVER);
        }
        assertThat(store.columnFamilies()).containsExactly(MAIN, Layout.FAMILY);
    }

    @Test
    void aRenewedKeyOutlivesItsFirstDeadline() {
        rig.putFor(MAIN, A, 100);
        rig.putFor(MAIN, A, 300);

        rig.tickAt(1_200);

        assertThat(rig.versions.get(MAIN, A)).contains(A);
        assertThat(rig.deadlines().next()).isEqualTo(1_300);
    }

    @Test
    void aCallThatFindsAPlainKeyExpiredDeletesIt() {
        rig.putFor(MAIN, A, 100);
        rig.now = 1_100;
        rig.call(context -> "moves the time");

        assertThat(rig.query(0, context -> context.columnFamily(MAIN).get(A).isPresent()))
                .isEqualTo("true");
        assertThat(rig.call(context -> context.columnFamily(MAIN).get(A).isPresent()))
                .isEqualTo("false");
        assertThat(rig.versions.get(MAIN, A)).isEmpty();
    }

    @Test
    void aKeyThatAFailedCallFoundExpiredStaysGone() {
        rig.putFor(MAIN, A, 100);
        rig.now = 1_100;

        assertThat(rig.call(context -> context.columnFamily(MAIN).get(A).orElseThrow()))
                .contains("NoSuchElementException");

        assertThat(rig.versions.get(MAIN, A)).isEmpty();
        assertThat(rig.deadlines().next()).isEqualTo(Keyspace.NEVER);
    }

    @Test
    void aQueryNeverHidesAKeyByTheClockOfItsNode() {
        rig.change(context -> context.table("t").put(A, A, 1_100));
        Function<ProgramContext, Boolean> exists =
                context -> context.table("t").get(A).isPresent();
        assertThat(rig.query(1_099, exists)).isEqualTo("true");

        OverdueException overdue = catchThrowableOfType(OverdueException.class, () -> rig.query(9_000, exists));

        assertThat(overdue.isSettledBy(rig.deadlines())).isFalse();
        rig.now = 1_100;
        rig.call(context -> "moves the time");
        assertThat(overdue.isSettledBy(rig.deadlines())).isTrue();
        assertThat(rig.query(1, exists)).isEqualTo("false");
    }

    @Test
    void manyKeysExpireInBoundedSteps() {
        rig.change(context ->
                IntStream.range(0, 5_000).forEach(i -> context.table("t").put(Layout.number(i), A, 1_001 + i % 7)));

        rig.tickAt(2_000);
        assertThat(Long.parseLong(rig.query(0, context -> context.table("t").size())))
                .isBetween(1_000L, 4_000L);
        rig.tickAt(2_000);

        assertThat(rig.query(0, context -> context.table("t").size())).isEqualTo("0");
        assertThat(store.range(RangeQuery.prefix("~p.test.t", Bytes.EMPTY, 9)).entries())
                .extracting(KvEntry::key)
                .containsExactly(TableSummary.KEY);
    }

    @Test
    void deadlinesPassThroughASnapshot() throws IOException {
        rig.putFor(MAIN, A, 100);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = rig.versions.snapshot()) {
            snapshot.writeTo(out);
        }
        ProgramRig other = new ProgramRig(MemoryStores.open());

        other.versions.restore(1, new ByteArrayInputStream(out.toByteArray()));

        assertThat(other.deadlines()).isEqualTo(new Deadlines(1_000, 1_100, 1_100));
        assertThat(other.versions.programs().used())
                .isEqualTo(rig.versions.programs().used());
        other.tickAt(1_100);
        assertThat(other.versions.get(MAIN, A)).isEmpty();
    }

    @Test
    void wrongPutsAreRefused() {
        assertThat(rig.putFor(MAIN, A, 0)).contains("from 1 ms to 100 years");
        assertThat(rig.putFor(MAIN, A, Long.MAX_VALUE)).contains("from 1 ms to 100 years");
        assertThat(rig.putFor(MAIN, Bytes.EMPTY, 1)).isEqualTo("the key is empty");
        assertThat(rig.putFor(MAIN, Bytes.utf8("123456789"), 1)).contains("limit of 8 bytes");
        assertThat(rig.putFor(Layout.FAMILY, A, 1)).startsWith("there is no column family");
    }
}
