package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReachTest {

    /** What is to be done after a pause. */
    private final Queue<Runnable> later = new ArrayDeque<>();

    private final Node node = new Node();
    private final Reach reach = new Reach(node, later::add);

    @Test
    void aLostNodeIsAskedUntilItAnswers() {
        reach.unanswered(false);
        for (int asked = 1; asked <= 3; asked++) {
            assertThat(reach.isLost()).isTrue();
            assertThat(node.asked).isEqualTo(asked);
            later.remove().run();
        }
        node.answers = true;
        later.remove().run();
        assertThat(reach.isLost()).isFalse();
        later.remove().run();
        assertThat(node.asked).isEqualTo(5);
        assertThat(later).isEmpty();
    }

    @Test
    void aNodeThatMayHaveGotTheCallIsNotLost() {
        reach.unanswered(true);
        assertThat(reach.isLost()).isFalse();
        assertThat(node.asked).isZero();
    }

    @Test
    void nobodyIsAskedAfterTheClose() {
        reach.unanswered(false);
        reach.close();
        later.remove().run();
        assertThat(node.asked).isEqualTo(1);
        assertThat(later).isEmpty();
    }

    private static final class Node implements KvConnection {

        private int asked;
        private boolean answers;

        @Override
        public <Q extends Message, A extends Message> CompletableFuture<A> call(
                KvMethod<Q, A> method, Q request, long timeoutNanos) {
            asked++;
            return answers
                    ? CompletableFuture.completedFuture(method.reply())
                    : CompletableFuture.failedFuture(KvFailure.silence(KvErrorCode.UNAVAILABLE, "no way", false));
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
            return KvStream.NOTHING;
        }

        @Override
        public void reconnect() {}

        @Override
        public void close() {}

        @Override
        public void awaitEnd() {}
    }
}
