package io.quorate.server.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.NodeId;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers leadership away from a node that is about to stop. */
public final class LeadershipHandover {

    /** The longest time that a stopping node waits for its leadership transfer. */
    public static final int SECONDS_MAX = 3;

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);

    private LeadershipHandover() {}

    /** If this node leads, transfers leadership to any voter, and waits up to {@value #SECONDS_MAX} s for that. */
    public static void from(NodeId self, ConsensusEngine engine) {
        if (!engine.status().leading()) {
            return;
        }
        try {
            boolean done = engine.handOver()
                    .toCompletableFuture()
                    .completeOnTimeout(false, SECONDS_MAX, TimeUnit.SECONDS)
                    .get();
            LOG.info("node {} {}", self, done ? "has handed leadership over" : "leads until it stops");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            LOG.warn("node {} could not hand leadership over", self, e.getCause());
        }
    }
}
