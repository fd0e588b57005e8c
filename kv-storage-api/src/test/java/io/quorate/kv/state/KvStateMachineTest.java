package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.StateDigest;
import io.quorate.kv.Transaction;
import io.quorate.kv.UnknownFormatException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KvStateMachineTest {

    private static final Bytes NO_OPERATION =
            KvOperationCodec.encode(new KvOutcome.Rejected(new KvError.Invalid("the command is no operation")));

    private final KvStore store = MemoryStores.open();
    private final KvStateMachine machine = machine(store);

    private static KvStateMachine machine(KvStore store) {
        return new KvStateMachine(new VersionedStore(store));
    }

    private static Bytes command(KvOperation operation) {
        return KvCommandCodec.encode(new KvCommand(new KvCommand.Write(operation), Optional.empty(), 7));
    }

    private static Bytes put(String key, String value) {
        return command(new KvOperation.Put("default", Bytes.utf8(key), Bytes.utf8(value)));
    }

    @Provide
    Arbitrary<List<Bytes>> commands() {
        Bytes good = put("key", "value");
        return Arbitraries.of(
                        good,
                        put("other", "1"),
                        put("", "no key"),
                        command(new KvOperation.CreateColumnFamily("users")),
                        command(new KvOperation.Delete("users", Bytes.utf8("key"))),
                        Bytes.EMPTY,
                        good.slice(0, 7),
                        Bytes.utf8("\0nonsense"),
                        Bytes.wrap(new byte[100]))
                .list()
                .ofMaxSize(30);
    }

    @Property(tries = 300)
    void replicasAgreeHoweverDecisionsAreBatched(
            @ForAll("commands") List<Bytes> commands, @ForAll @IntRange(min = 1, max = 30) int batch)
            throws IOException {
        KvStore oneByOne = MemoryStores.open();
        KvStore batched = MemoryStores.open();
        List<Bytes> expected = results(machine(oneByOne), commands, 1);
        assertThat(results(machine(batched), commands, batch)).isEqualTo(expected);
        assertThat(batched.digest()).isEqualTo(oneByOne.digest());
    }

    private static List<Bytes> results(KvStateMachine machine, List<Bytes> commands, int batch) {
        List<Bytes> results = new ArrayList<>();
        List<Decision> decisions = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            decisions.add(new Decision(i + 1, 1, commands.get(i)));
            if (decisions.size() == batch || i == commands.size() - 1) {
                results.addAll(machine.apply(decisions));
                decisions.clear();
            }
        }
        return results;
    }

    /** Each deletion is a command of a few bytes, whose changes hold about a megabyte. */
    @ParameterizedTest
    @CsvSource({"1, 1000000, 5", "4000, 0, 4"})
    void largeDeletionsOfOneBatchAreStoredInSteps(int keys, int valueBytes, int perStep) {
        List<Bytes> commands = new ArrayList<>();
        IntStream.range(0, 20).forEach(range -> commands.add(fill(range, keys, valueBytes)));
        IntStream.range(0, 20).forEach(range -> commands.add(clear(range)));
        KvStore oneByOne = MemoryStores.open();
        List<Bytes> expected = results(machine(oneByOne), commands, 1);

        VersionedStore versioned = new VersionedStore(store);
        List<Long> steps = new ArrayList<>();
        versioned.addListener(() -> steps.add(versioned.appliedPosition()));
        assertThat(results(new KvStateMachine(versioned), commands, 20)).isEqualTo(expected);

        assertThat(store.digest()).isEqualTo(oneByOne.digest());
        assertThat(steps)
                .filteredOn(position -> position > 20)
                .hasSize(20 / perStep)
                .startsWith(20L + perStep);
    }

    @Test
    void batchThatWasCutBetweenTwoStepsContinuesAfterARestart() {
        List<Bytes> commands = IntStream.range(0, 12)
                .mapToObj(i -> fill(i % 3, 1, 1_000_000 + i))
                .toList();
        KvStore uncut = MemoryStores.open();
        results(machine(uncut), commands, 1);
        AtomicInteger steps = new AtomicInteger();
        KvStore failing = MemoryStores.observed(store, method -> {
            if (method.equals("apply") && steps.incrementAndGet() == 2) {
                throw new IllegalStateException("the power fails");
            }
        });
        assertThatThrownBy(() -> results(machine(failing), commands, 12)).hasMessage("the power fails");
        int stored = Math.toIntExact(store.appliedPosition());
        assertThat(stored).isBetween(1, 11);

        machine(store)
                .apply(IntStream.range(stored, 12)
                        .mapToObj(i -> new Decision(i + 1, 1, commands.get(i)))
                        .toList());

        assertThat(store.digest()).isEqualTo(uncut.digest());
    }

    private static Bytes fill(int range, int keys, int valueBytes) {
        Bytes value = Bytes.wrap(new byte[valueBytes]);
        List<Mutation> puts = new ArrayList<>();
        for (int key = 0; key < keys; key++) {
            puts.add(new Mutation.Put("default", Bytes.utf8(range + "/" + key), value));
        }
        return commit(puts);
    }

    private static Bytes clear(int range) {
        Optional<Bytes> end = Optional.of(Bytes.utf8(range + "0"));
        return commit(List.of(new Mutation.DeleteRange("default", Bytes.utf8(range + "/"), end)));
    }

    private static Bytes commit(List<Mutation> mutations) {
        Transaction blind = new Transaction(OptionalLong.empty(), List.of(), List.of(), mutations);
        return KvCommandCodec.encode(new KvCommand(new KvCommand.Commit(blind), Optional.empty(), 7));
    }

    @Test
    void everyMalformedCommandHasTheSameOutcomeAndChangesNothing() {
        apply(1, put("a", "1"));
        Bytes hash = store.digest().hash();
        Bytes good = put("a", "2");
        List<Bytes> garbage = new ArrayList<>();
        garbage.add(Bytes.EMPTY);
        garbage.add(Bytes.utf8("\0nonsense"));
        garbage.add(Bytes.wrap(new byte[1 << 16]));
        for (int size = 0; size < good.size() - 1; size++) {
            garbage.add(good.slice(0, size));
        }
        long position = 1;
        for (Bytes command : garbage) {
            assertThat(apply(++position, command)).as("%s", command).isEqualTo(NO_OPERATION);
            assertThat(machine.lastApplied()).isEqualTo(position);
        }
        assertThat(store.digest().hash()).isEqualTo(hash);
    }

    /** HEAD stands for the time and the absent session, TX for a transaction of one mutation. */
    @ParameterizedTest
    @CsvSource({
        "02, format version 2",
        "ff, format version -1",
        "01 07, unknown command 7",
        "01 07 HEAD 0000, unknown command 7",
        "01 06 0000000000000007 02, a flag has the unknown value 2",
        "01 06 HEAD 00, 1 bytes follow the end",
        "01 03 HEAD 0000000000001000 0000, 2 bytes follow the end",
        "01 01 HEAD 02 01, format version 2",
        "01 01 HEAD 01 05, unknown operation 5",
        "01 01 HEAD 01 02 00000001 63 00000001 6b 00, has no value",
        "01 02 HEAD TX 06, unknown mutation 6",
        "01 02 HEAD TX 06 ffffffffffffffffffff, unknown mutation 6",
        "01 02 HEAD TX 02 00000001 63 00000001 6b 00, 1 bytes follow the end",
    })
    void commandOfANewerVersionIsNeverSkipped(String hex, String reason) {
        String digits = hex.replace("HEAD", "0000000000000007 00")
                .replace("TX", "00 00000000 00000000 00000001")
                .replace(" ", "");
        Bytes newer = Bytes.wrap(HexFormat.of().parseHex(digits));
        apply(1, put("a", "1"));
        StateDigest before = store.digest();
        List<Decision> batch = List.of(
                new Decision(2, 1, put("a", "2")), new Decision(3, 1, newer), new Decision(4, 1, put("a", "4")));

        assertThatThrownBy(() -> machine.apply(batch))
                .isInstanceOf(UnknownFormatException.class)
                .hasMessageContainingAll("at position 3", reason, "upgrade this node");

        assertThat(machine.lastApplied()).isEqualTo(1);
        assertThat(store.digest()).isEqualTo(before);
    }

    /** The server counts the characters of a name, so a client can get these into the log. */
    @Test
    void columnFamilyNameWithTooManyBytesIsRejectedAndStopsNoNode() {
        String name = "\u00e9".repeat(40);
        Transaction read = new Transaction(OptionalLong.of(0), List.of(KeyRange.all(name)), List.of(), List.of());

        assertThat(apply(1, commit(List.of(new Mutation.Delete(name, Bytes.utf8("k"))))))
                .isEqualTo(NO_OPERATION);
        assertThat(apply(2, KvCommandCodec.encode(new KvCommand(new KvCommand.Commit(read), Optional.empty(), 7))))
                .isEqualTo(NO_OPERATION);
        assertThat(machine.lastApplied()).isEqualTo(2);
    }

    @Test
    void resultsStandInTheOrderOfTheirDecisions() {
        List<Bytes> results = machine.apply(List.of(
                new Decision(3, 1, Bytes.utf8("\0garbage")),
                new Decision(5, 1, put("a", "1")),
                new Decision(6, 1, Bytes.EMPTY),
                new Decision(9, 1, put("b", "2")),
                new Decision(12, 1, Bytes.EMPTY)));
        assertThat(results)
                .containsExactly(
                        NO_OPERATION,
                        KvOperationCodec.encode(new KvOutcome.Done(5)),
                        NO_OPERATION,
                        KvOperationCodec.encode(new KvOutcome.Done(9)),
                        NO_OPERATION);
        assertThat(machine.lastApplied()).isEqualTo(12);
        assertThat(machine.apply(List.of())).isEmpty();
    }

    @Test
    void snapshotBringsAnotherReplicaToTheSameState() throws IOException {
        apply(1, put("a", "1"));
        apply(2, Bytes.utf8("\0garbage"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long position;
        try (StateSnapshot snapshot = machine.prepareSnapshot()) {
            snapshot.writeTo(bytes);
            position = snapshot.position();
        }
        KvStore other = MemoryStores.open();
        KvStateMachine restored = machine(other);
        restored.restore(position, new ByteArrayInputStream(bytes.toByteArray()));
        assertThat(restored.lastApplied()).isEqualTo(2);
        assertThat(other.digest()).isEqualTo(store.digest());
    }

    private Bytes apply(long position, Bytes command) {
        return machine.apply(List.of(new Decision(position, 1, command))).get(0);
    }
}
