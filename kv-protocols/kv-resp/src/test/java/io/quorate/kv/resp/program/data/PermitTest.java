package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.UnitBudget;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PermitTest {

    private static final KeyRanges READ =
            KeyRanges.of(Text.bytes("read:"), RangeQuery.afterPrefix(Text.bytes("read:")));

    /** As if a command had a key that {@link PermitCheck} does not know of. */
    @Test
    void aKeyIsGuardedWhereItIsTouched() {
        new TestProgram().call(context -> {
            Databases all = new Databases(
                    context,
                    new UnitBudget(context.work()),
                    context.random(),
                    Fix.RIGHTS.firstVersion(),
                    new CommandTable<>(List.of()));
            Bytes key = Text.bytes("read:k");
            all.get(0).put(key, key, Keyspace.NEVER);
            all.restrictTo(new Permit(READ, KeyRanges.NONE, KeyRanges.NONE, KeyRanges.NONE, 1, false, Set.of()));

            assertThat(all.get(0).value(key)).isEqualTo(key);
            List<Runnable> forbidden = List.of(
                    () -> all.get(0).get(Text.bytes("other")),
                    () -> all.get(1).get(key),
                    () -> all.get(0).update(key, Bytes.EMPTY),
                    () -> all.get(0).delete(key));
            forbidden.forEach(touch -> assertThatThrownBy(touch::run).isInstanceOf(KvException.class));
        });
    }
}
