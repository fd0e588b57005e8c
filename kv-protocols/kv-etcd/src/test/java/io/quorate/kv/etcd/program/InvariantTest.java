package io.quorate.kv.etcd.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.testkit.kv.ProgramDriver;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Calls of the program on a state that was damaged behind its back. */
class InvariantTest {
    private static final Bytes KEY = Bytes.utf8("k");

    private final EtcdProgram program = new EtcdProgram();
    private Consumer<ProgramContext> damage = context -> {};
    private final ProgramDriver driver = new ProgramDriver(Programs.of(new KvProgram() {
        @Override
        public String name() {
            return EtcdProgram.NAME;
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            damage.accept(context);
            return program.run(context, arguments);
        }
    }));

    private void call(Request... requests) {
        Bytes all = Stream.of(requests).map(Request::encode).reduce(Bytes.EMPTY, Bytes::concat);
        driver.call(new ProgramCall(EtcdProgram.NAME, List.of(EtcdProgram.WRITE, all)));
    }

    private static Request put(Bytes key, long lease) {
        return new Request.Put(key, KEY, lease, true, false, false);
    }

    /** The put before the request shows that the whole call is undone. */
    private void assertViolated(Request request) {
        var before = StoredRows.of(driver);
        assertThatThrownBy(() -> call(put(Bytes.utf8("other"), 0), request))
                .hasMessageContaining(Invariant.Violation.class.getName());
        assertThat(StoredRows.of(driver)).isEqualTo(before);
    }

    private void damageRow(KeyRow row) {
        damage = context -> context.plainTable("keys").put(KEY, row.encode());
    }

    @Test
    void leaseDoesNotTakeAKeyThatHasLeftIt() {
        call(new Request.Grant(7, 60), put(KEY, 7));
        damageRow(new KeyRow(Place.startOf(2), 2, 1, 0, 1));

        assertViolated(new Request.Revoke(7));
    }

    @Test
    void valueOfAnotherVersionIsNotReturned() {
        call(put(KEY, 0), put(KEY, 0));
        damageRow(new KeyRow(Place.startOf(2), 2, 2, 0, 1));

        assertViolated(put(KEY, 0));
    }

    @Test
    void historyIsNotOverwrittenAfterTheRevisionHasGoneBack() {
        call(put(KEY, 0), put(KEY, 0), put(KEY, 0));
        damage = context -> context.plainTable("meta").clear();

        assertViolated(put(KEY, 0));
    }
}
