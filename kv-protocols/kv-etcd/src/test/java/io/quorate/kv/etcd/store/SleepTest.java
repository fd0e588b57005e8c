package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The store of a further namespace, which costs nothing while nobody uses it. */
class SleepTest {

    private static VirtualNode node(Duration historyAge, long historyRevisions) {
        return new VirtualNode(
                new StoreSettings(historyAge, historyRevisions, Duration.ofSeconds(5)), 64 << 20, "shop");
    }

    @Test
    void anUnusedStoreAsksNobodyAndHasNoTimer() {
        VirtualNode node = node(Duration.ofHours(1), 10);
        node.pass(Duration.ofSeconds(2));

        assertThat(node.attempts).isZero();
        assertThat(node.timerCount()).isZero();
        assertThat(node.store.header().getClusterId())
                .isNotEqualTo(new VirtualNode().store.header().getClusterId());
    }

    @Test
    void itHasTimersOnlyWhileItHasAWatch() {
        ServedNode served = new ServedNode(node(Duration.ZERO, 0), Path.of("unused"), 0);
        for (int round = 1; round <= 2; round++) {
            ServedNode.Exchange watch =
                    served.call("root", "Watch", "create_request { key: 'k' progress_notify: true }");
            served.node.pass(Duration.ofSeconds(6));
            served.node.put("k", "v");
            assertThat(watch.replies).as("created, progress, event").hasSize(3);

            watch.listener.onEnd();
            served.node.pass(Duration.ofSeconds(15));
            assertThat(served.node.timerCount()).isZero();
            assertThat(served.node.store.counts().watches()).isZero();
        }
    }

    @Test
    void itCompactsByAgeAndByCountAndThenSleeps() {
        VirtualNode node = node(Duration.ofMinutes(1), 10);
        node.pass(Duration.ofSeconds(2));
        for (int i = 0; i < 30; i++) {
            node.put("k", "v");
        }
        node.pass(Duration.ofSeconds(50));
        assertThat(node.store.counts().compactedRevision()).isEqualTo(21);

        node.pass(Duration.ofSeconds(40));
        assertThat(node.store.counts().compactedRevision()).isEqualTo(31);
        assertThat(node.timerCount()).isZero();
    }
}
