package io.quorate.testkit.search;

import io.quorate.api.NodeId;
import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import java.util.List;

/**
 * A node of a searched cluster, to which a {@link SearchedProtocol} passes inputs.
 *
 * @param <M> its messages
 */
public interface SearchedNode<M> {

    /** A message that a step sent, either at once or after the node's earlier writes were durable. */
    record Sent<M>(NodeId to, M message) {}

    ProtocolCore<M> core();

    /** Passes an input to the core as a separate batch, and returns the messages that it sent. */
    List<Sent<M>> take(Input<M> input);
}
