package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands, at an application with a feed. */
@Tag("slow")
class FeedStatusTest {

    @TempDir
    private Path folder;

    private static final class Echo extends TypedStateMachine<String, String> implements FeedSource {
        Echo() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            return command;
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    private static TypedReplica<String, String> start(Application app, int node) {
        Echo state = new Echo();
        return app.start(
                        node,
                        Replica.builder(NodeId.of(node), app.members(node), app.data(node), state)
                                .engine("raft")
                                .transport("grpc", Map.of("reconnect_max", "200ms"))
                                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                                .storage("wal", Application.SMALL_SEGMENTS)
                                .admin(app.adminPort(node)))
                .typed(state);
    }

    @Test
    void theStatusShowsTheFeedOfEachMemberAndItsReaders() throws Exception {
        try (Application app = new Application(folder)) {
            TypedReplica<String, String> first = start(app, 1);
            first.submit("a").toCompletableFuture().join();
            start(app, 2);
            app.done(1, "cluster add 2 --voter --address", app.address(2));

            try (FeedFollower _ = first.follow(FeedPlace.START, event -> {})) {
                app.await(1, "cluster status", "  reader local: up to date");
                assertThat(app.await(1, "cluster status", "feed of node 2: events after position 0, ")
                                .out())
                        .contains("feed of node 1: events after position 0, ");
                assertThat(app.at(1, "cluster status --json").out().replaceAll("\\s", ""))
                        .contains("\"readers\":[{\"name\":\"local\",\"lag\":");
            }
        }
    }
}
