package io.quorate.runtime.node;

import io.quorate.api.ClusterId;
import io.quorate.api.EngineLimits;
import io.quorate.api.FoundingRule;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NodeLimits;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.Settings;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.support.DigestInterval;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * The configuration of a node, after {@link ReplicaNodeBuilder} has checked it.
 *
 * @param nodes this node, and the peers that it always connects to
 * @param engineSettings this node's settings for each engine, without defaults
 * @param transports creates the transport, given two values for its handshake: {@link Handshake#incarnation} and an
 *     engine name
 */
public record NodePlan(
        ClusterId cluster,
        Member self,
        List<Member> nodes,
        Path folder,
        Settings storageSettings,
        Map<String, Map<String, String>> engineSettings,
        BiFunction<UUID, String, Transport> transports,
        EngineLimits engineLimits,
        SubmitLimits submitLimits,
        NodeLimits nodeLimits,
        boolean balancesLeaders,
        Set<Integer> removedGroups,
        FoundingRule founding,
        Duration digestInterval,
        Optional<Map<String, String>> backups) {

    /** A plan with the default rule and interval of digests, and without backups. */
    public NodePlan(
            ClusterId cluster,
            Member self,
            List<Member> nodes,
            Path folder,
            Settings storageSettings,
            Map<String, Map<String, String>> engineSettings,
            BiFunction<UUID, String, Transport> transports,
            EngineLimits engineLimits,
            SubmitLimits submitLimits,
            NodeLimits nodeLimits,
            boolean balancesLeaders,
            Set<Integer> removedGroups) {
        this(
                cluster,
                self,
                nodes,
                folder,
                storageSettings,
                engineSettings,
                transports,
                engineLimits,
                submitLimits,
                nodeLimits,
                balancesLeaders,
                removedGroups,
                FoundingRule.DEFAULT,
                DigestInterval.MIN,
                Optional.empty());
    }
}
