package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Text;
import org.jspecify.annotations.Nullable;

/**
 * Tells one subscriber of the channel {@code +switch-master} when the leader changes, as Redis Sentinel would. These
 * messages reflect this node's own view, so they do not go through the log, and pattern subscriptions do not receive
 * them.
 */
final class LeaderNotices {

    private static final Bytes CHANNEL = Text.bytes("+switch-master");

    private Topology.@Nullable Node known;

    /** Sends a notice if the primary has changed since the last check. */
    void check(Client client) {
        if (!client.subscriber().has(SubscriptionKind.CHANNEL, CHANNEL)) {
            known = null;
            return;
        }
        Topology topology = Topology.of(client);
        Topology.Node old = known;
        Topology.Node current = topology.primary().orElse(old);
        known = current;
        if (old != null && current != null && !old.equals(current)) {
            for (String name : SentinelCommands.serviceNames(topology)) {
                client.subscriber().send(CHANNEL, Text.bytes(name + " " + words(old) + " " + words(current)));
            }
        }
    }

    private static String words(Topology.Node node) {
        return node.host() + " " + node.port();
    }
}
