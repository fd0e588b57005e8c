package io.quorate.kv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.calls.Routes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the cancellation of a write means for its retries, and for the routes of later calls. */
@Timeout(60)
class CancelledWriteTest {

    private final ScriptedNode first = new ScriptedNode("cancelled:1", sink -> {});
    private final ScriptedNode other = new ScriptedNode("cancelled:2", sink -> {});
    private final Calls calls = new Calls(
            new KvClientConfig(List.of(first.address(), other.address()), Duration.ofMinutes(1), true, "scripted"));

    @AfterEach
    void close() {
        calls.close();
        first.close();
        other.close();
    }

    private CompletableFuture<WriteReply> write() {
        return calls.write(KvMethod.WRITE, KvMethod.WRITE.request());
    }

    @Test
    void leaderIsNotAvoided() {
        first.writes = CompletableFuture::new;
        long start = System.nanoTime();

        write().cancel(false);

        assumeTrue(System.nanoTime() - start < Routes.SILENCE_NANOS_MAX);
        assertThat(calls.routes().target()).isEqualTo(first.address());
        assertThat(calls.routes().node(first.address()).isSilentFor(-1))
                .as("a call is in flight")
                .isFalse();
    }

    @Test
    void hangingLeaderIsLeftAlthoughEveryWriteIsGivenUpEarly() {
        first.writes = CompletableFuture::new;
        other.writes = () -> CompletableFuture.completedFuture(KvMethod.WRITE.reply());

        WriteReply reply = null;
        while (reply == null) {
            reply = write().completeOnTimeout(null, 50, TimeUnit.MILLISECONDS).join();
        }

        assertThat(calls.routes().target()).isEqualTo(other.address());
    }

    @Test
    void refusalThatCrossesTheCancellationIsNotRetried() {
        CompletableFuture<WriteReply> onItsWay = new CompletableFuture<>() {
            @Override
            public boolean cancel(boolean interrupts) {
                return false;
            }
        };
        first.writes = () -> onItsWay;

        write().cancel(false);
        onItsWay.completeExceptionally(KvFailure.answer(ErrorDetail.newBuilder()
                .setCode(KvErrorCode.NOT_LEADER)
                .setLeaderClientAddress(other.address())
                .build()));

        assertThat(other.versions).hasValue(0);
    }
}
