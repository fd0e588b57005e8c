package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderMembersTest {

    private static final NodeId TWO = NodeId.of(2);

    @TempDir Path directory;

    private FolderMembers members(String toml) throws IOException {
        Files.writeString(directory.resolve("quorate.toml"), toml);
        return new FolderMembers(new ClusterFolder(directory));
    }

    @Test
    void aTableComesAndGoesWithoutTouchingOtherLines() throws Exception {
        String toml =
                """
                [[ cluster.members ]] # the first
                  id=21 # not 2
                  address = "localhost:7001"

                # about the log
                [log]
                level = "warn"
                """;
        FolderMembers members = members(toml);
        members.addLearner(TWO, Map.of("address", "localhost:7002"));
        assertThat(members.table(TWO).orElseThrow().votes()).isFalse();
        members.set(TWO, FolderMembers.Mark.REMOVED);
        assertThat(members.dropRemoved()).containsExactly(TWO);
        assertThat(directory.resolve("quorate.toml")).hasContent(toml);
    }

    @Test
    void aConfigInAnotherFormStaysAsItIs() throws IOException {
        String toml = "[cluster]\nmembers = [{id = 1, address = \"localhost:7001\"}]\n";
        FolderMembers members = members(toml);
        assertThatThrownBy(() -> members.addLearner(TWO, Map.of()))
                .hasMessageContaining("cannot add node 2")
                .hasMessageContaining("edit it by hand");
        assertThat(directory.resolve("quorate.toml")).hasContent(toml);
    }
}
