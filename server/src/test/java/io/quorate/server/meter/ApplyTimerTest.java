package io.quorate.server.meter;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.Mutation;
import io.quorate.kv.ProgramId;
import io.quorate.kv.Transaction;
import io.quorate.kv.protocol.meter.Culprit;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.state.LimitedCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ApplyTimerTest {

    private static final long START_MILLIS = 1_000_000;

    private final RequestMeter own = new RequestMeter(Meters.NATIVE, RequestMeter.Host.NONE);
    private final RequestMeter resp = new RequestMeter("resp", RequestMeter.Host.NONE);
    private long nowNanos;
    private long position;
    private final ApplyTimer timer =
            new ApplyTimer(new SlowCommands(Map.of(Meters.NATIVE, own, "resp", resp)), () -> nowNanos, this::nowMillis);

    private long nowMillis() {
        return START_MILLIS + nowNanos / 1_000_000;
    }

    private void apply(KvCommand.Action action, long millis) {
        apply(new KvCommand(action, Optional.empty(), nowMillis()), millis);
    }

    private void apply(KvCommand command, long millis) {
        nowNanos += millis * 1_000_000;
        position++;
        timer.onApplied(position, command, new KvOutcome.Replied(position, Bytes.utf8("reply")));
    }

    private static KvCommand.Run call(String program) {
        return LimitedCall.of(new KvCommand.Run(
                new ProgramId(program, 1),
                List.of(Bytes.utf8("limits"), Bytes.utf8("requests")),
                KvLimits.DEFAULT,
                List.of()));
    }

    private static List<String> entries(RequestMeter meter) {
        return meter.slowLog().entries().stream()
                .map(entry -> entry.position()
                        + " "
                        + entry.command()
                        + " "
                        + entry.key().text()
                        + " "
                        + entry.applyNanos() / 1_000_000)
                .toList();
    }

    @Test
    void aCommandFromBeforeTheStartIsNoCulprit() {
        timer.onBegin();
        apply(new KvCommand(call("replayed"), Optional.empty(), START_MILLIS - 1), 5_000);
        apply(new KvCommand(call("waiting"), Optional.empty(), START_MILLIS), 300);

        assertThat(entries(own)).singleElement().asString().contains("waiting", " 300");
    }

    @Test
    void onlyTheLongCommandsOfAStepAreCulprits() {
        resp.setCulpritFinder(
                (requests, reply) -> Optional.of(new Culprit(requests.toUtf8(), new KeyName("", reply), 0)));
        timer.onBegin();
        apply(call("resp"), 99);
        apply(call("resp"), 300);
        apply(call("resp"), 1);
        apply(call("other"), 200);
        apply(
                new KvCommand.Commit(
                        Transaction.blind(new Mutation.DeleteRange("default", Bytes.utf8("old/"), Optional.empty()))),
                400);
        timer.onStored();

        assertThat(entries(resp)).containsExactly("2 requests reply 300");
        assertThat(entries(own)).containsExactly("5 Commit old/ 400", "4 ProgramCall other 200");
        assertThat(timer.times().sumNanos()).isEqualTo(1_000_000_000);
    }

    @Test
    void finderThatThrowsDoesNotStopTheApplyingThread() {
        resp.setCulpritFinder((requests, reply) -> {
            throw new IllegalArgumentException("malformed");
        });
        timer.onBegin();
        apply(call("resp"), 300);

        assertThat(entries(resp)).containsExactly("1 ProgramCall resp 300");
    }
}
