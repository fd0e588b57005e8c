package io.quorate.kv.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.RunningOperation;
import io.quorate.kv.v1.StatusReply;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ProgressWatchTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Supplier<CompletableFuture<StatusReply>> answers = CompletableFuture::new;
    private long ticks;

    private ProgressWatch watchAtWork(String kind) {
        KvConnection node = (KvConnection) Proxy.newProxyInstance(
                KvConnection.class.getClassLoader(),
                new Class<?>[] {KvConnection.class},
                (proxy, method, given) -> answers.get());
        ProgressWatch watch = new ProgressWatch(
                node, kind, new LongOperations.Patience(MINUTE, (id, operation) -> {}), Duration.ofSeconds(10));
        answers = () -> status(1, kind, 0);
        pass(watch, Duration.ofSeconds(1));
        return watch;
    }

    private static CompletableFuture<StatusReply> status(int node, String kind, long ticks) {
        return CompletableFuture.completedFuture(StatusReply.newBuilder()
                .setNode(node)
                .addOperations(RunningOperation.newBuilder()
                        .setKind(kind)
                        .setStep("saves its state")
                        .setTicks(ticks))
                .build());
    }

    private static void pass(ProgressWatch watch, Duration time) {
        for (long left = time.dividedBy(ProgressWatch.PAUSE); left > 0; left--) {
            watch.check();
        }
    }

    @Test
    void aBackupMayShowNoProgressForAnHour() {
        ProgressWatch watch = watchAtWork(ProgressWatch.BACKUP);

        pass(watch, Duration.ofMinutes(59));

        assertThatThrownBy(() -> pass(watch, Duration.ofMinutes(2)))
                .hasMessageContaining("no progress with its backup for 3600 s: it saves its state");
    }

    @Test
    void unansweredPollsEndTheWaitOnlyAtTheLimit() {
        ProgressWatch watch = watchAtWork(ProgressWatch.BACKUP);
        answers = () -> CompletableFuture.failedFuture(KvFailure.silence(KvErrorCode.TIMEOUT, "", true));

        pass(watch, Duration.ofSeconds(55));

        assertThatThrownBy(() -> pass(watch, Duration.ofSeconds(10)))
                .hasMessageContaining("node 1 has given no status during its backup for 60 s");
    }

    @Test
    void theProgressOfAnotherNodeDoesNotCount() {
        ProgressWatch watch = watchAtWork(ProgressWatch.DIGEST);
        answers = () -> status(2, ProgressWatch.DIGEST, ++ticks);

        assertThatThrownBy(() -> pass(watch, MINUTE))
                .hasMessageContainingAll("node 1 has shown no progress", "now lead to node 2");
    }
}
