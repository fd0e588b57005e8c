package io.quorate.testgroup;

import static io.quorate.testgroup.Stages.errorOf;
import static io.quorate.testgroup.Stages.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.TypedGroup;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One group serves all tests of the class, which count their commands to show it. */
@Timeout(120)
class StaticFieldTest {

    @RegisterExtension
    static final TestGroup<String, Long, Journal> GROUP = Journal.group();

    private static final AtomicLong APPLIED = new AtomicLong();

    private final TypedGroup<String, Long> client = GROUP.client();

    @BeforeEach
    @AfterEach
    void count() {
        assertThat(join(client.submit("count"))).isEqualTo(APPLIED.incrementAndGet());
    }

    @AfterAll
    static void outlastsTheNestedClass() {
        assertThat(join(GROUP.client().query(Journal.COUNT))).isEqualTo(APPLIED.get());
    }

    @Test
    void aRejectionHasItsCause() {
        assertThatThrownBy(() -> join(client.submit("reject")))
                .cause()
                .isInstanceOf(CommandFailedException.class)
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void invalidCallsAreRefusedAtOnce() {
        assertThat(join(client.submit("key", "a"))).isEqualTo(APPLIED.incrementAndGet());

        assertThat(errorOf(client.submit("key", "b"))).isInstanceOf(ConsensusError.Invalid.class);
        assertThat(errorOf(client.submit("", "b"))).isInstanceOf(ConsensusError.Invalid.class);
        assertThat(errorOf(client.submit(null))).isInstanceOf(ConsensusError.Invalid.class);
        assertThat(errorOf(client.submit("x".repeat(EngineLimits.DEFAULT.commandBytesMax() + 1))))
                .isInstanceOf(ConsensusError.TooLarge.class);
        assertThat(errorOf(client.query(NamedQuery.of("unknown", Codec.LONG))))
                .isInstanceOf(ConsensusError.Invalid.class);
    }

    @Test
    void aCallbackMayWaitForAnotherCall() {
        long second = join(client.submit("a").thenApply(_ -> join(client.submit("b"))));

        assertThat(second).isEqualTo(APPLIED.addAndGet(2));
    }

    @Nested
    class Mistakes {
        @Test
        void areNamed() {
            assertThatThrownBy(() -> GROUP.size(5)).hasMessageContaining("has started");
            assertThatThrownBy(() -> GROUP.stop(NodeId.of(4))).hasMessageContaining("no node 4");
        }
    }
}
