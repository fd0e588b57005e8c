package io.quorate.runtime.node;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaNode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * The arguments of {@link ReplicaNode#replace}.
 *
 * @param open begins to open a stored group
 */
public record ReplacementPlan(
        NodeId lost,
        Set<Integer> groups,
        IntFunction<CompletableFuture<?>> open,
        IntFunction<Map<String, String>> settings,
        Duration timeout) {}
