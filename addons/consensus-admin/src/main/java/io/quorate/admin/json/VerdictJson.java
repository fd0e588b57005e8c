package io.quorate.admin.json;

import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.NodeVerdict;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The verdict on a cluster's health, as {@code quorate status --json} and the cluster page show it. */
public final class VerdictJson {

    private VerdictJson() {}

    /**
     * The verdict on the whole cluster.
     *
     * @param time formats the times that occur in the reasons
     */
    public static Json of(ClusterVerdict verdict, Function<Instant, String> time) {
        OptionalInt losses = verdict.bearableLosses();
        return new Json()
                .put("state", verdict.state().word())
                .put("serves", verdict.state().serves())
                .put("leader", verdict.leader())
                .put("bearableLosses", losses.isPresent() ? losses.getAsInt() : null)
                .put("reasons", verdict.reasons(time))
                .put("concerns", StatusJson.concerns(verdict.concerns()));
    }

    /** The verdict on each member. */
    public static List<Json> members(ClusterVerdict verdict) {
        return verdict.nodes().stream().map(VerdictJson::member).toList();
    }

    private static Json member(NodeVerdict node) {
        return new Json()
                .put("node", node.node())
                .put("votes", node.votes())
                .put("condition", node.condition().word())
                .put("sinceMillis", node.since().map(Instant::toEpochMilli).orElse(null))
                .put("role", node.role())
                .put("diskFull", node.diskFull())
                .put("clockAheadMillis", node.clockAheadMillis())
                .put("lag", orNull(node.lag()))
                .put("sinceContactMillis", orNull(node.sinceContactMillis()));
    }

    private static @Nullable Long orNull(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : null;
    }
}
