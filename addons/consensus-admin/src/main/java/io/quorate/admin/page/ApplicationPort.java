package io.quorate.admin.page;

import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * An application's admin port, as its pages need it.
 *
 * @param address the address at which it listens, {@code host:port}
 * @param tls its files, if it has TLS
 * @param peers how it reaches the other members
 */
public record ApplicationPort(String address, Optional<TlsFiles> tls, Peers peers) {

    /** Requests the status of a group's other members. */
    public interface Peers {
        CompletionStage<StatusReply> status(int group, NodeId node, StatusRequest request);
    }
}
