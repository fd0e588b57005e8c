package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.StatusReply;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LaggingDigestTest {

    private static NodeReplies at(long... positions) {
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        for (int node = 1; node <= positions.length; node++) {
            long position = positions[node - 1];
            nodes.add(
                    "n" + node,
                    StatusReply.newBuilder()
                            .setNode(node)
                            .setApplied(position)
                            .setDigestPosition(position)
                            .build());
        }
        return nodes;
    }

    @Test
    void onlyANodeThatStaysBehindIsLeftOut() throws InterruptedException {
        AtomicInteger polls = new AtomicInteger();

        NodeReplies kept =
                DigestRounds.withoutLagging(at(9, 8, 3), asked -> at(9, polls.incrementAndGet() < 3 ? 8 : 9, 3));

        assertThat(kept.replies()).containsOnlyKeys("n1", "n2");
        assertThat(kept.failures().values())
                .containsExactly("node 3 is behind: it has applied position 3, and another 9");
        assertThat(DigestRounds.verdict(kept)).isEqualTo(DigestRounds.Verdict.OPEN);
    }
}
