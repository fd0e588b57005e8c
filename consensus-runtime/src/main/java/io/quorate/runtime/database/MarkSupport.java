package io.quorate.runtime.database;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineEvent;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.Lanes;
import java.time.Duration;
import java.util.List;

/**
 * Lets a database of an earlier release get its mark once every member writes marks. Digests may
 * include session rows, so a replica that went back to its earlier release with a mark would differ
 * from those that never had one.
 */
record MarkSupport(Ownership ownership, OriginCalls calls, ConsensusEngine engine, Lanes lanes) {

    private static final Duration PERIOD = Duration.ofSeconds(2);

    void start() {
        if (!ownership.mayMark()) {
            engine.addListener(
                    event -> {
                        if (event.kind() == EngineEvent.Kind.LEADER_CHANGED) {
                            ask();
                        }
                    });
            poll();
        }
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
        List<NodeId> members =
                engine.status().membership().members().stream().map(Member::id).toList();
        calls.ask(members, PERIOD)
                .thenAccept(
                        answers -> {
                            if (answers.size() == members.size()
                                    && answers.values().stream()
                                            .noneMatch(OriginCalls.Answer::isOldRelease)) {
                                ownership.allowMark();
                            }
                        });
    }
}
