package io.quorate.server.placement.moves;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.fake.Answers;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.node.LoneNode;
import io.quorate.runtime.node.NestedNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

class ReplicaMoverRaceTest {

    private static final int GROUP = 1;

    @RaceTest(@Planted(in = ReplicaMover.class, right = "private synchronized void end(", wrong = "private void end("))
    void aGroupHasOneStepAtATimeUntilItIsDone() {
        // A deletion asks the node only for its ID, so all runs share one that has no threads left.
        NestedNode node = new LoneNode().startNested();
        node.close();
        explore(60, () -> {
            DeletedGroup group = new DeletedGroup();
            ReplicaMover mover = new ReplicaMover(node, group, group, () -> 0);
            concurrently(mover::poll, mover::poll, group.answers::give);
            group.answers.give();
            check(!group.hasOverlapped, "one call at a time");
            check(!mover.poll() && mover.problem(GROUP).isEmpty(), "the replica is deleted");
        });
    }

    /** A plan that has deleted a group, and what the node still has of it. */
    private static final class DeletedGroup implements Plan, LocalReplicas {
        final Answers answers = new Answers();
        final AtomicInteger calls = new AtomicInteger();
        volatile Holding holding = Holding.REMAINS;
        volatile boolean hasOverlapped;

        @Override
        public List<Assignment> known() {
            return List.of(Assignment.deleted(GROUP));
        }

        @Override
        public Holding holding(int group) {
            return holding;
        }

        @Override
        public Optional<EngineStatus> status(int group) {
            return Optional.empty();
        }

        @Override
        public CompletionStage<?> end(int group) {
            throw new AssertionError("no group ends");
        }

        @Override
        public CompletionStage<?> delete(int group) {
            if (calls.incrementAndGet() > 1) {
                hasOverlapped = true;
            }
            return answers.later(() -> {
                holding = Holding.NOTHING;
                return calls.decrementAndGet();
            });
        }

        @Override
        public List<NodeId> nodes() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Optional<Assignment>> read(int group) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<?> advance(Assignment seen, Assignment.Phase next) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<?> found(int group) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<?> reserve(int group) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<?> open(int group) {
            throw new UnsupportedOperationException();
        }
    }
}
