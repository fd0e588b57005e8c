package io.quorate.kv.state;

import static io.quorate.kv.state.ProgramRig.MAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.DeadlineQueries;
import io.quorate.kv.program.DeadlineQueries.Entry;
import io.quorate.kv.program.DeadlineQueries.Page;
import io.quorate.kv.program.Keyspace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadlineReaderTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final Bytes C = Bytes.utf8("c");

    private final ProgramRig rig = new ProgramRig(MemoryStores.open());

    private Bytes reply(ProgramCall call) {
        return rig.versions.programs().query(call, KvLimits.DEFAULT, rig.now);
    }

    private Page list(Bytes prefix, Bytes first) {
        return Page.decode(reply(DeadlineQueries.list(MAIN, prefix, first)));
    }

    private Page changedSince(long version) {
        return Page.decode(reply(DeadlineQueries.changedSince(version, Bytes.EMPTY, List.of(MAIN))));
    }

    private void write(KvOperation operation) {
        rig.apply(new KvCommand.Write(operation));
    }

    @Test
    void listsTheKeysThatExpire() {
        write(new KvOperation.Put(MAIN, A, A));
        assertThat(list(Bytes.EMPTY, Bytes.EMPTY).entries()).isEmpty();
        rig.putFor(MAIN, B, 500);
        rig.putFor(MAIN, C, 50);
        rig.now += 100;
        assertThat(list(Bytes.EMPTY, Bytes.EMPTY).entries())
                .containsExactly(new Entry(MAIN, B, 400), new Entry(MAIN, C, 0));
        assertThat(list(B, Bytes.EMPTY).entries()).containsExactly(new Entry(MAIN, B, 400));
        assertThat(list(Bytes.EMPTY, C).entries()).containsExactly(new Entry(MAIN, C, 0));
    }

    @Test
    void changesShowTheDeadlinesThatCameAndWent() {
        rig.putFor(MAIN, A, 500);
        rig.putFor(MAIN, B, 50);
        long listed = list(Bytes.EMPTY, Bytes.EMPTY).version();
        write(new KvOperation.Put(MAIN, A, A));
        rig.tickAt(rig.now + 100);
        rig.putFor(MAIN, C, 70);
        assertThat(changedSince(listed))
                .isEqualTo(new Page(
                        rig.versions.appliedPosition(),
                        false,
                        List.of(
                                new Entry(MAIN, A, Keyspace.NEVER),
                                new Entry(MAIN, B, Keyspace.NEVER),
                                new Entry(MAIN, C, 70))));
    }

    @Test
    void pagesTogetherHaveEveryKey() {
        for (int step = 0; step < 20; step++) {
            int first = step * 1_000;
            rig.change(context -> {
                for (int i = first; i < first + 1_000; i++) {
                    context.columnFamily(MAIN).put(Bytes.utf8("k" + i), A, 9_000);
                }
            });
        }
        List<Entry> changed = new ArrayList<>();
        Page page = changedSince(0);
        assertThat(page.hasMore()).isTrue();
        for (; page.hasMore(); page = changedSince(page.version())) {
            changed.addAll(page.entries());
        }
        changed.addAll(page.entries());
        assertThat(changed.size()).isEqualTo(20_000);
        assertThat(list(Bytes.EMPTY, Bytes.EMPTY).hasMore()).isTrue();
    }

    @Test
    void aColumnFamilyThatWasReplacedHasNoChanges() {
        write(new KvOperation.CreateColumnFamily("f"));
        long listed = rig.versions.appliedPosition();
        write(new KvOperation.DropColumnFamily("f"));
        write(new KvOperation.CreateColumnFamily("f"));
        assertThatThrownBy(() -> reply(DeadlineQueries.changedSince(listed, A, List.of("f"))))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("no column family 'f'");
    }

    @Test
    void namesTheProgramsWhoseTablesHaveKeys() {
        rig.putFor(MAIN, A, 500);
        assertThat(reply(DeadlineQueries.programsWithTables()).toUtf8()).isEmpty();
        rig.change(context -> context.table("t").put(A, A));
        assertThat(reply(DeadlineQueries.programsWithTables()).toUtf8()).isEqualTo("test");
        rig.change(context -> context.table("t").delete(A));
        assertThat(reply(DeadlineQueries.programsWithTables()).toUtf8()).isEmpty();
    }
}
