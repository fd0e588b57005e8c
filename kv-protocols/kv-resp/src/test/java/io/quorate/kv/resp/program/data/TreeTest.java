package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.Scan;
import io.quorate.kv.resp.program.UnitBudget;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trees against the JDK's collections, on the real state machine. */
class TreeTest implements KvProgram {

    private static final Bytes KEY = Bytes.utf8("k");
    private static final Bytes OTHER = Bytes.utf8("other");

    private final VersionedStore store = new VersionedStore(
            new MemoryKvStoreProvider()
                    .open(new KvStoreContext(
                            Path.of("unused"),
                            KvLimits.DEFAULT,
                            false,
                            Settings.defaults(new MemoryKvStoreProvider()))),
            KeptWindow.DEFAULT,
            Programs.of(this));
    private final Random random = new Random(1);
    private Consumer<Database> body = db -> {};
    private long nowMillis = 1_000;
    private int version = Fix.DEFERRED_COUNTS.firstVersion();
    private long steps;
    private int storedRows;

    @ParameterizedTest
    @CsvSource({"3, 20, 4000", "600, 20, 300", "3, 3000, 300"})
    void sortedTreeBehavesLikeASortedMap(int keyBytesMax, int valueBytesMax, int stepsOfCall) {
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        for (int call = 0; call < 30; call++) {
            boolean grows = call % 15 < 7;
            command(db -> {
                Tree tree = db.tree(KEY, Type.HASH);
                for (int step = 0; step < stepsOfCall; step++) {
                    Bytes key =
                            Bytes.wrap(new byte[random.nextInt(keyBytesMax)]).concat(any(4));
                    if (random.nextInt(10) < (grows ? 8 : 1)) {
                        Bytes value = any(valueBytesMax);
                        Bytes known =
                                random.nextInt(4) == 0 ? Objects.requireNonNullElse(model.ceilingKey(key), key) : key;
                        assertThat(tree.put(known, value)).isEqualTo(model.put(known, value));
                    } else {
                        Bytes known = Objects.requireNonNullElse(model.ceilingKey(key), key);
                        assertThat(tree.remove(known)).isEqualTo(model.remove(known));
                    }
                }
            });
            command(db -> compare(db.tree(KEY, Type.HASH), model));
        }
        command(db -> {
            Tree tree = db.tree(KEY, Type.HASH);
            tree.removeRange(0, tree.size());
        });
        assertThat(storedRows).isZero();
    }

    /** Long keys make the tree deep. Its first half is built by a version without {@link Corrections}. */
    @ParameterizedTest
    @CsvSource({"100, 12", "400, 3"})
    void countsStayRightOverCallsWithFewChanges(int prefixBytes, int changesOfCall) {
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        Bytes prefix = Bytes.wrap(new byte[prefixBytes]);
        version = Databases.TYPED_VERSION;
        command(db -> change(db, model, prefix, 150_000 / prefixBytes, 10));
        version = Fix.DEFERRED_COUNTS.firstVersion();

        for (int call = 0; call < 3_000 / changesOfCall; call++) {
            int putsOfTen = call < 900 / changesOfCall ? 8 : 1;
            command(db -> change(db, model, prefix, changesOfCall, putsOfTen));
            if (call % 20 == 0) {
                command(db -> compare(db.tree(KEY, Type.HASH), model));
            }
        }
    }

    /** Adds, resizes and removes cells. */
    private void change(Database db, TreeMap<Bytes, Bytes> model, Bytes prefix, int changes, int putsOfTen) {
        Tree tree = db.tree(KEY, Type.HASH);
        for (int i = 0; i < changes; i++) {
            Bytes key = prefix.concat(any(4));
            Bytes known = Objects.requireNonNullElse(model.ceilingKey(key), key);
            if (random.nextInt(10) < putsOfTen) {
                Bytes target = random.nextInt(4) == 0 ? known : key;
                Bytes value = any(random.nextInt(8) == 0 ? 600 : 10);
                assertThat(tree.put(target, value)).isEqualTo(model.put(target, value));
            } else {
                assertThat(tree.remove(known)).isEqualTo(model.remove(known));
            }
        }
    }

    private static void compare(Tree tree, TreeMap<Bytes, Bytes> model) {
        List<Map.Entry<Bytes, Bytes>> cells = new ArrayList<>();
        tree.forEach((key, value) -> cells.add(Map.entry(key, value)));
        assertThat(cells).isEqualTo(List.copyOf(model.entrySet()));
        for (int i = 0; i < cells.size(); i += 7) {
            Bytes key = cells.get(i).getKey();
            assertThat(List.of(
                            tree.rank(key),
                            tree.rank(KeyRange.after(key)),
                            tree.get(key),
                            tree.at(i).key()))
                    .isEqualTo(List.of((long) i, i + 1L, model.get(key), key));
        }
    }

    @Test
    void listBehavesLikeAnArrayList() {
        List<Bytes> model = new ArrayList<>();
        for (int call = 0; call < 60; call++) {
            command(db -> {
                Tree list = db.tree(KEY, Type.LIST);
                for (int step = 0; step < 400; step++) {
                    int index =
                            random.nextBoolean() ? model.size() * random.nextInt(2) : random.nextInt(model.size() + 1);
                    model.add(index, any(random.nextInt(50) == 0 ? 5_000 : 200));
                    list.insert(index, model.get(index));
                }
                int from = random.nextInt(model.size());
                int to = from + random.nextInt(Math.min(1_000, model.size() - from));
                model.set(from, any(2_000));
                list.set(from, model.get(from));
                List<Bytes> seen = new ArrayList<>();
                list.forEach(from, to, true, (key, value) -> seen.add(value));
                Collections.reverse(seen);
                assertThat(seen).isEqualTo(model.subList(from, to));
                list.removeRange(from, to);
                model.subList(from, to).clear();
            });
        }
        command(db -> assertThat(values(db, KEY)).isEqualTo(model));
    }

    @Test
    void moreNewCellsThanACorrectionHoldsAreCounted() {
        for (int cells : List.of(50_000, 200)) {
            command(db -> {
                Tree list = db.tree(KEY, Type.LIST);
                for (int i = 0; i < cells; i++) {
                    list.insert(i, Bytes.EMPTY);
                }
            });
        }

        command(db -> assertThat(db.tree(KEY, Type.LIST).at(0).value()).isEqualTo(Bytes.EMPTY));
    }

    @Test
    void popAndDeleteCostLittleMoreInALargeListThanInASmallOne() {
        List<Long> costs = new ArrayList<>();
        for (int size : List.of(1_000, 50_000)) {
            command(db -> fill(db, size));
            command(db -> db.tree(KEY, Type.LIST).removeRange(0, 1));
            long pop = steps;
            command(db -> db.delete(KEY));
            costs.add(pop + steps);
        }
        assertThat(costs.get(1)).isLessThan(2 * costs.get(0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "delete",
                "overwrite",
                "expire",
                "expire at once",
                "flush",
                "flush and expire",
                "move and flush",
                "replace"
            })
    void pagesAreSweptHoweverTheirKeyGoes(String how) {
        command(db -> fill(db, 30_000));
        command(db -> {
            Entry entry = db.get(KEY);
            switch (how) {
                case "delete" -> db.delete(KEY);
                case "overwrite" -> db.put(KEY, KEY, Keyspace.NEVER);
                case "expire" -> db.setDeadline(entry, nowMillis + 500);
                case "expire at once" -> db.setDeadline(entry, nowMillis);
                case "flush" -> db.all().flush(0);
                case "flush and expire" -> {
                    db.setDeadline(entry, nowMillis + 1_000_000);
                    db.all().flush(0);
                }
                case "move and flush" -> {
                    db.moveTree(entry, db.all().get(1), KEY);
                    db.all().flush(1);
                }
                default -> {
                    db.tree(OTHER, Type.LIST).insert(0, KEY);
                    db.moveTree(db.get(OTHER), db, KEY);
                }
            }
        });
        assertThat(storedRows).isGreaterThan(1_000);

        passASecond();

        assertThat(storedRows).isZero();
    }

    @Test
    void pagesStayWhileAKeyHasThem() {
        command(db -> fill(db, 1_000));
        command(db -> {
            db.setDeadline(db.get(KEY), nowMillis + 500);
            db.moveTree(db.get(KEY), db.all().get(1), OTHER);
            Database second = db.all().get(1);
            second.setDeadline(second.get(OTHER), Keyspace.NEVER);
            db.put(KEY, KEY, Keyspace.NEVER);
            db.all().flush(0);
            second.copyTree(second.get(OTHER), db.all().get(0), KEY);
        });

        passASecond();

        command(db -> assertThat(values(db, KEY))
                .hasSize(1_000)
                .isEqualTo(values(db.all().get(1), OTHER)));
    }

    private void fill(Database db, int size) {
        Tree list = db.tree(KEY, Type.LIST);
        for (int i = 0; i < size; i++) {
            list.insert(i, any(60));
        }
    }

    private static List<Bytes> values(Database db, Bytes key) {
        List<Bytes> values = new ArrayList<>();
        db.tree(key, Type.LIST).forEach((empty, value) -> values.add(value));
        return values;
    }

    private Bytes any(int bytesMax) {
        byte[] bytes = new byte[random.nextInt(bytesMax + 1)];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private void passASecond() {
        for (int i = 0; i < 10; i++) {
            nowMillis += 100;
            while (store.programs().wakeTimes().getOrDefault(name(), Keyspace.NEVER) <= nowMillis) {
                assertThat(apply(LimitedCall.wakeUp(run(), ProgramContext.CHANGED_BYTES_MAX)))
                        .isInstanceOf(KvOutcome.Done.class);
            }
        }
        command(db -> {});
    }

    private void command(Consumer<Database> command) {
        body = command;
        assertThat(apply(LimitedCall.of(run()))).isInstanceOf(KvOutcome.Replied.class);
    }

    private KvCommand.Run run() {
        return new KvCommand.Run(new ProgramId(name(), 1), List.of(), KvLimits.DEFAULT, List.of());
    }

    private KvOutcome apply(KvCommand.Run run) {
        return store.apply(List.of(new PositionedCommand(
                        store.appliedPosition() + 1, new KvCommand(run, Optional.empty(), nowMillis))))
                .get(0);
    }

    @Override
    public String name() {
        return "trees";
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        DataCommand command = DataCommand.write("test", 1, (db, request, reply) -> body.accept(db));
        Databases databases = new Databases(
                context, new UnitBudget(context.work()), random, version, new CommandTable<>(List.of(command)));
        assertThat(databases
                        .execute(0, new Request(List.of(Bytes.utf8("test"))), false)
                        .bytes())
                .isEqualTo(Bytes.EMPTY);
        databases.writeBack();
        steps = context.work().steps();
        storedRows = 0;
        context.plainTable("pages").scan(Scan.from(Bytes.utf8("o")), (key, value) -> ++storedRows > 0);
        return Bytes.EMPTY;
    }

    @Override
    public void wake(ProgramContext context) {
        Databases.sweep(context);
    }
}
