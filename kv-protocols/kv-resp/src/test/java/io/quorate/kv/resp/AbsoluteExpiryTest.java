package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.state.TimeOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Absolute expiry times while the group's time has an offset from Unix time. */
class AbsoluteExpiryTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();

    @ParameterizedTest
    @ValueSource(longs = {28_800_000, -28_800_000})
    void absoluteTimesAreUnixTimes(long offset) {
        KvCommand.Run set = new TimeOffset(offset, List.of()).command(KvLimits.DEFAULT, List.of());
        node.store.apply(List.of(new PositionedCommand(
                node.store.appliedPosition() + 1, new KvCommand(set, Optional.empty(), node.nowMillis))));
        long now = (node.nowMillis - offset) / 1_000;

        assertThat(client.ask("set a 1 exat " + (now + 60), "ttl a")).isEqualTo("+OK :60");
        assertThat(client.ask("set b 1 ex 70", "expiretime b")).isEqualTo("+OK :" + (now + 70));
        assertThat(client.ask("getex b pxat " + (now + 80) * 1_000, "ttl b")).isEqualTo("$1 1 :80");
        assertThat(client.ask("expireat b " + (now - 1), "exists b")).isEqualTo(":1 :0");
        assertThat(client.ask("pexpireat a " + Long.MAX_VALUE, "exists a")).isEqualTo(":1 :1");
        assertThat(client.ask("pexpireat a " + Long.MIN_VALUE, "exists a")).isEqualTo(":1 :0");
    }
}
