package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tomlj.Toml;

class FolderMembersTest {

    private static final NodeId TWO = NodeId.of(2);

    @TempDir
    Path directory;

    private FolderMembers members(String toml) throws IOException {
        Files.writeString(directory.resolve("quorate.toml"), toml);
        return new FolderMembers(new ClusterFolder(directory));
    }

    @Test
    void aTableComesAndGoesWithoutTouchingOtherLines() throws Exception {
        String toml = """
                [[ cluster.members ]] # the first
                  id=21 # not 2
                  address = "localhost:7001"

                # about the log
                [log]
                level = "warn"
                """;
        FolderMembers members = members(toml);
        members.addLearner(TWO, Map.of("address", "localhost:7002"), "");
        assertThat(members.table(TWO).orElseThrow().votes()).isFalse();
        members.set(TWO, FolderMembers.Mark.REMOVED);
        assertThat(members.dropRemoved()).containsExactly(TWO);
        assertThat(directory.resolve("quorate.toml")).hasContent(toml);
    }

    static Stream<String> layouts() {
        String tables = """
                # The cluster of the shop.
                [cluster]
                name   =   'shop'   # since May

                [[cluster.members]]
                  id=3
                  address = "localhost:7003"

                [[cluster.members]]
                id = 4
                address = "localhost:7004"
                [[ "cluster" . members ]]
                id = "1"  # the first
                address = 'localhost:7001'

                # level = "debug"
                """;
        String inline = IntStream.of(1, 3, 4)
                .mapToObj(id -> "{id = %d, address = 'localhost:700%d'}".formatted(id, id))
                .collect(Collectors.joining(", "));
        return Stream.of(
                tables,
                tables.replace("\n", "\r\n"),
                "\uFEFF" + tables,
                "[cluster]\nmembers = [" + inline + "]\n",
                "cluster.members = [\n  " + inline + ", # ours\n]");
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aMemberComesAndGoesInAnyLayout(String toml) throws Exception {
        FolderMembers members = members(toml);

        members.addLearner(TWO, Map.of("address", "localhost:7002"), "");
        assertThat(members.table(TWO).orElseThrow().votes()).isFalse();
        members.follow(Membership.initial(List.of(voter(2))), TWO);
        assertThat(members.table(TWO).orElseThrow().votes()).isTrue();

        members.set(TWO, FolderMembers.Mark.REMOVED);
        members.dropRemoved();
        assertThat(Files.readString(directory.resolve("quorate.toml"))).isEqualTo(toml);
    }

    private static Member voter(int id) {
        return new Member(NodeId.of(id), "localhost:700" + id, "", Member.Role.VOTER);
    }

    @Test
    void droppingAMemberKeepsTheCommentsThatAreNotItsOwn() throws Exception {
        String first = "[[cluster.members]]\nid = 3\naddress = \"localhost:7003\"\n";
        String second = "\n# old\n[[cluster.members]]\nid = 2\naddress = \"localhost:7002\"\n";
        String rest = "\n# [log]\n# level = \"debug\"\n\n[log]\nlevel = \"warn\"\n";
        FolderMembers members = members(first + second + rest);

        members.set(TWO, FolderMembers.Mark.REMOVED);
        members.dropRemoved();

        assertThat(directory.resolve("quorate.toml")).hasContent(first + rest);
    }

    @Test
    void renamingChangesOnlyTheValues() throws IOException {
        String toml = """
                cluster.name = "old" # ours
                cluster.members = [{id = 1, address = "localhost:7001"}]
                consensus = { engine = "raft" }
                """;

        members(toml).rename(new ClusterId("new"), "paxos");

        assertThat(directory.resolve("quorate.toml"))
                .hasContent(toml.replace("old", "new").replace("raft", "paxos"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"level = = 1\n", "# K\u00e4se\n"})
    void aConfigThatWritingWouldDamageStaysAsItIs(String line) throws IOException {
        FolderMembers members = members("");
        byte[] saved = ("[[cluster.members]]\nid = 1\naddress = \"localhost:7001\"\n" + line)
                .getBytes(StandardCharsets.ISO_8859_1);
        Path file = Files.write(directory.resolve("quorate.toml"), saved);

        assertThatThrownBy(() -> members.addLearner(TWO, Map.of(), ""))
                .hasMessageContaining("cannot add node 2")
                .hasMessageContaining("edit it by hand");
        assertThat(file).hasBinaryContent(saved);
    }

    @Test
    void aQuotedTextIsReadBackAsItWas() {
        String text = "a\\b \"c\" \t\n\u0001 K\u00e4se";

        assertThat(Toml.parse("key = " + LocalClusterConfig.quoted(text)).getString("key"))
                .isEqualTo(text);
    }
}
