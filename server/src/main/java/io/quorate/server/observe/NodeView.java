package io.quorate.server.observe;

import io.quorate.kv.KvStatistics;
import io.quorate.kv.v1.StatusReply;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The data that a node shows over HTTP. Every method is quick, and can be called by any thread. */
public interface NodeView {

    /** Its status: one consistent picture. */
    StatusReply status();

    /** At least the positions, leader, members and links of its status; taken every second. */
    default StatusReply progress() {
        return status();
    }

    /** The address at which it serves clients, {@code host:port}. */
    String clientAddress();

    /** The statistics of its store. */
    KvStatistics statistics();

    /** How far its clock is ahead of those of most nodes; empty if too few are known. */
    OptionalLong clockAheadMillis();

    /** Its settings, by key. */
    Map<String, String> config();

    /**
     * The reason why it is not ready for clients; empty if it is ready. Completes as soon as this
     * is known, never exceptionally, and perhaps never.
     */
    CompletionStage<Optional<String>> notReady();
}
