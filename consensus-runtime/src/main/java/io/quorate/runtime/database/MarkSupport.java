package io.quorate.runtime.database;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineEvent;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lets a database of an earlier release get its mark once every member writes marks. Digests may
 * include session rows, so a replica that went back to its earlier release with a mark would differ
 * from those that never had one.
 */
record MarkSupport(Ownership ownership, OriginCalls calls, ConsensusEngine engine, Lanes lanes) {

    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration FOUNDER_TIMEOUT = Duration.ofSeconds(1);

    void start() {
        if (!ownership.mayMark()) {
            engine.addListener(event -> {
                if (event.kind() == EngineEvent.Kind.LEADER_CHANGED) {
                    ask();
                }
            });
            poll();
            // An earlier release that rebuilds the database from its snapshot must find the mark
            // too.
            ownership
                    .firstMark()
                    .thenAccept(position -> {
                        if (position > 1) {
                            lanes.loop(engine::snapshot);
                        }
                    });
        }
    }

    /**
     * A new group does not wait for founders that are down. Completes before position 1 is applied.
     */
    CompletionStage<Void> askAsFounder() {
        return ownership.mayMark()
                ? CompletableFuture.completedStage(null)
                : calls.ask(members(), FOUNDER_TIMEOUT).thenAccept(this::allowUnlessOld);
    }

    private void poll() {
        if (!ownership.mayMark()) {
            ask();
            lanes.loopAfter(PERIOD.toNanos(), this::poll);
        }
    }

    private void ask() {
        if (ownership.mayMark()) {
            return;
        }
        List<NodeId> members = members();
        calls.ask(members, PERIOD)
                .thenAccept(answers -> {
                    if (answers.size() == members.size()) {
                        allowUnlessOld(answers);
                    }
                });
    }

    private List<NodeId> members() {
        return engine.status().membership().members().stream().map(Member::id).toList();
    }

    private void allowUnlessOld(Map<NodeId, OriginCalls.Answer> answers) {
        if (answers.values().stream().noneMatch(OriginCalls.Answer::isOldRelease)) {
            ownership.allowMark();
        }
    }
}
