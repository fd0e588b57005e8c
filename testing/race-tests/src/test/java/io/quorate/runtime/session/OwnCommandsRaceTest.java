package io.quorate.runtime.session;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Echo;
import io.quorate.api.QueuedEngine;
import io.quorate.api.Replicas;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.SubmitLimits;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.storage.Storages;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletionStage;

class OwnCommandsRaceTest {

    @RaceTest(@Planted(in = Submission.class, right = "isAnswered || !mayBeInSnapshot", wrong = "true"))
    void aCommandThatASnapshotCoversIsSentAgainWhetherItsAnswerComesBeforeOrAfter() {
        explore(60, () -> {
            World world = new World();
            world.sessions.submit(null, Bytes.utf8("a"));
            world.settle();
            world.lags = true;
            CompletionStage<?> written = world.sessions.submitWithPosition(null, Bytes.utf8("b"));

            concurrently(world::settle, world::catchUp);
            world.catchUp();
            for (int i = 0; i < 5; i++) {
                world.lanes.timers.runNext();
                world.settle();
            }

            check(Replicas.hasSucceeded(written), "it has a position");
            check(world.decided.commands.size() == 2, "it has taken effect once");
        });
    }

    /** The engine's state machine: the leader's state, which the replica follows unless it lags. */
    private static final class World implements StateMachine {
        final Echo decided = new Echo();
        final StateMachine leader = ReplicaSessions.withSessions(decided);
        final QueuedLanes lanes = new QueuedLanes();
        final ReplicaSessions sessions = new ReplicaSessions(
                Replicas.context(Storages.inMemory(), new Echo()), SubmitLimits.DEFAULT, lanes, () -> 1);
        final QueuedEngine engine = new QueuedEngine(this);
        boolean lags;

        World() {
            sessions.start(engine);
        }

        void settle() {
            while (engine.requests.runNext() || lanes.loop.runNext()) {}
        }

        /** Installs a snapshot, if the replica has missed a command. */
        synchronized void catchUp() {
            if (!lags || decided.commands.size() < 2) {
                return;
            }
            lags = false;
            try (StateSnapshot snapshot = prepareSnapshot()) {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                snapshot.writeTo(out);
                restore(snapshot.position(), new ByteArrayInputStream(out.toByteArray()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public synchronized List<Bytes> apply(List<Decision> decisions) {
            if (!lags) {
                sessions.stateMachine().apply(decisions);
            }
            return leader.apply(decisions);
        }

        @Override
        public long lastApplied() {
            return leader.lastApplied();
        }

        @Override
        public void skipTo(long position) {}

        @Override
        public StateSnapshot prepareSnapshot() {
            return leader.prepareSnapshot();
        }

        @Override
        public void restore(long position, InputStream in) throws IOException {
            sessions.stateMachine().restore(position, in);
        }

        @Override
        public void close() {}
    }
}
