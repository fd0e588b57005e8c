package io.quorate.server.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.NodeId;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transfer of leadership by a node that is about to end. */
public final class Handover {

    /** The timeout of the transfer. */
    public static final int SECONDS_MAX = 3;

    private static final Logger LOG = LoggerFactory.getLogger(Handover.class);

    private Handover() {}

    /** Lets another node lead, if this one does and another can within {@value #SECONDS_MAX} s. */
    public static void from(NodeId self, ConsensusEngine engine) {
        if (!engine.status().leading()) {
            return;
        }
        try {
            boolean done =
                    engine.handOver()
                            .toCompletableFuture()
                            .completeOnTimeout(false, SECONDS_MAX, TimeUnit.SECONDS)
                            .get();
            LOG.info(
                    "node {} {}",
                    self,
                    done ? "has handed leadership over" : "leads until it ends");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            LOG.warn("node {} could not hand leadership over", self, e.getCause());
        }
    }
}
