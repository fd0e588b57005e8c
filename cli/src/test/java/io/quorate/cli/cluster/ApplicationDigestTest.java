package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.cli.Cli;
import io.quorate.cli.command.ExitCode;
import io.quorate.runtime.group.Group;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster digest} at an application's admin port. */
@Tag("slow")
class ApplicationDigestTest {

    @Test
    void namesTheMemberThatDiffersAndTheOneThatIsDown(@TempDir Path folder) throws Exception {
        try (Application app = new Application(folder)) {
            Replica first = app.start(1, 3, "raft");
            app.start(2, 3, "raft");
            Replica third = app.start(3, app.builder(3, 3));
            Application.add(first, 5);
            Cli equal = app.await(1, "cluster digest", "all nodes have the same state");
            assertThat(equal.exit()).isZero();
            assertThat(app.done(2, "status --digest --json").out()).contains("\"digest\":");

            StateMachine state = Group.of(third).context().stateMachine();
            state.apply(List.of(new Decision(state.lastApplied(), 1, Bytes.utf8("1"))));
            Cli differs = app.at(2, "cluster digest");
            assertThat(differs.exit()).isEqualTo(ExitCode.FAILED);
            assertThat(differs.out()).contains("node 3: its snapshot differs", "quorate cluster replace 3");
            assertThat(app.at(1, "cluster digest --json").out())
                    .contains("\"verdict\":\"different\"", "\"verdict\":\"suspected\"");

            app.stop(3);
            Cli open = app.at(1, "cluster digest --json");
            assertThat(open.exit()).isEqualTo(ExitCode.FAILED);
            assertThat(open.out()).contains("\"verdict\":\"open\"", "does not answer");
        }
    }
}
