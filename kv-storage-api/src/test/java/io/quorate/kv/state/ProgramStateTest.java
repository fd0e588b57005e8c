package io.quorate.kv.state;

import static io.quorate.kv.state.ProgramRig.MAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.program.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgramStateTest {

    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    private final KvStore store = MemoryStores.open();
    private final ProgramRig rig = new ProgramRig(store);

    @Test
    void aTableBehavesLikeASortedMapWithDeadlines() {
        TreeMap<Bytes, Keyspace.Item> model = new TreeMap<>();
        for (int call = 0; call < 500; call++) {
            rig.tickAt(rig.now + 1);
            model.values().removeIf(item -> item.deadlineMillis() <= rig.now);

            assertThat(rig.change(context -> IntStream.range(0, 4).forEach(step -> changeAndCompare(context, model))))
                    .isEqualTo("done");
        }
    }

    private static void changeAndCompare(ProgramContext context, TreeMap<Bytes, Keyspace.Item> model) {
        ProgramTable table = context.table("t");
        Bytes key = Bytes.wrap(new byte[context.random().nextInt(12)]);
        int choice = context.random().nextInt(60);
        if (choice == 0) {
            table.clear();
            model.clear();
        } else if (choice < 40) {
            Keyspace.Item item = new Keyspace.Item(
                    key, Layout.number(choice), choice < 20 ? context.timeMillis() + choice : Keyspace.NEVER);
            table.put(key, item.value(), item.deadlineMillis());
            model.put(key, item);
        } else {
            table.delete(key);
            model.remove(key);
        }
        List<Keyspace.Item> scanned = new ArrayList<>();
        table.scan(key, item -> scanned.add(item) && scanned.size() < 4);
        assertThat(scanned)
                .isEqualTo(model.tailMap(key).values().stream().limit(4).toList());
        assertThat(table.size()).isEqualTo(model.size());
        assertThat(table.sizeWithDeadline())
                .isEqualTo(model.values().stream()
                        .filter(item -> item.deadlineMillis() != Keyspace.NEVER)
                        .count());
    }

    @Test
    void aProgramThatThrowsChangesNothing() {
        rig.change(context -> context.table("t").put(A, A));

        String error = rig.change(context -> {
            context.columnFamily(MAIN).put(B, B);
            context.table("t").scan(Bytes.EMPTY, item -> {
                context.table("t").delete(A);
                throw new IllegalStateException("local detail");
            });
        });

        assertThat(error).contains("java.lang.IllegalStateException").doesNotContain("local detail");
        assertThat(rig.versions.get(MAIN, B)).isEmpty();
        assertThat(rig.query(0, context -> context.table("t").size())).isEqualTo("1");
    }

    @Test
    void aFailureOfTheStoreIsNoOutcomeEvenIfTheProgramCatchesIt() {
        KvStore failing = (KvStore) Proxy.newProxyInstance(
                KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("get")) {
                        throw new UncheckedIOException(new IOException("bad sector"));
                    }
                    return method.invoke(store, arguments);
                });

        assertThatThrownBy(() -> new ProgramRig(failing)
                        .call(context -> catchThrowableOfType(
                                UncheckedIOException.class,
                                () -> context.columnFamily(MAIN).get(A))))
                .hasMessageContaining("bad sector");
        assertThat(store.appliedPosition()).isZero();
    }

    @Test
    void limitsOfChangesAndRepliesHold() {
        Bytes large = Bytes.wrap(new byte[1 << 20]);

        assertThat(rig.change(context ->
                        IntStream.range(0, 64).forEach(i -> context.table("t").put(Layout.number(i), large))))
                .startsWith("a program's change of");
        assertThat(rig.call(context -> "x".repeat(ProgramContext.REPLY_BYTES_MAX + 1)))
                .startsWith("a program's reply of");
        assertThat(store.columnFamilies()).containsExactly(MAIN, Layout.FAMILY);
    }

    @Test
    void aQueryCannotWrite() {
        assertThatThrownBy(() -> rig.query(0, context -> {
                    context.table("t").put(A, A);
                    return "";
                }))
                .hasMessageContaining("cannot run as a query");
    }

    @Test
    void aMissingProgramIsNeverSkipped() {
        ProgramId newer = new ProgramId("test", 2);

        assertThatThrownBy(() -> rig.apply(ProgramRig.command(newer, List.of())))
                .isInstanceOf(ProgramMissingException.class)
                .hasMessageContainingAll("program 'test' (version 2)", "at position 1", "upgrade this node");

        assertThat(store.appliedPosition()).isZero();
        assertThat(rig.versions.programs().awaited()).contains(newer);
    }

    @Test
    void anOlderVersionNeitherWritesNorReadsAfterANewerOne() {
        KvProgram second = new KvProgram() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public int version() {
                return 2;
            }

            @Override
            public Bytes run(ProgramContext context, List<Bytes> arguments) {
                return B;
            }
        };
        KvCommand call = new KvCommand(ProgramRig.command(new ProgramId("test", 2), List.of()), Optional.empty(), 0);
        new VersionedStore(store, KeptWindow.DEFAULT, Programs.of(second))
                .apply(List.of(new PositionedCommand(1, call)));
        ProgramRig older = new ProgramRig(store);

        assertThat(older.call(context -> "ran")).startsWith("a newer version");
        assertThatThrownBy(() -> older.query(0, context -> "ran"))
                .hasMessage("this node lacks program 'test' (version 2)");
    }

    @Test
    void twoProgramsOfOneNameAndVersionAreRefused() {
        assertThatThrownBy(() -> Programs.of(rig, rig)).hasMessageContaining("are both program 'test'");
    }

    @Test
    void theFormatsStayAsTheyAre() {
        KvCommand command =
                new KvCommand(ProgramRig.command(ProgramRig.ID, List.of(A, Bytes.EMPTY)), Optional.empty(), 7);
        Bytes encoded = KvCommandCodec.encode(command);
        rig.putFor(MAIN, A, 100);
        rig.putFor(MAIN, B, 200);
        rig.change(context ->
                context.table("t").put(A, Layout.number(context.random().nextLong()), 5_000));
        rig.tickAt(1_100);

        assertThat(encoded.toHex())
                .isEqualTo("0105000000000000000700"
                        + "00000001000000080000000800200000"
                        + "000000020000000100000002"
                        + "0000000474657374"
                        + "00000002000000016100000000");
        assertThat(KvCommandCodec.decode(encoded)).isEqualTo(command);
        assertThat(store.get(Layout.FAMILY, Layout.META).orElseThrow().get(0))
                .as("a format that older builds refuse")
                .isEqualTo((byte) 3);
        assertThat(store.digest().hash().toHex())
                .isEqualTo("bcca3c7298398a4380e74c3e5a6d31b5710555c2f0774bd0e2e461be85cc6277");
        for (int size = 0; size < encoded.size(); size++) {
            Bytes cut = encoded.slice(0, size);
            assertThatThrownBy(() -> KvCommandCodec.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
