package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypedArgumentsTest {

    @TempDir
    Path folder;

    @Test
    void choicesAndHostsAreWrittenInTheirCanonicalSpelling() {
        Cli init = Cli.run(
                "init",
                folder.toString(),
                "--name=Shop",
                "--engine=PAXOS",
                "--transport=THR\u0130FT",
                "--store=Memory\u00A0",
                "--host=\u200Blocalhost");

        assertThat(init.exit()).as(init.err()).isZero();
        assertThat(folder.resolve("quorate.toml"))
                .content()
                .contains("\"Shop\"", "\"paxos\"", "\"thrift\"", "store = \"memory\"", "\"localhost:");
    }

    @Test
    void pastedSpaceBetweenTwoArgumentsIsNamed() {
        assertThat(Cli.run("init", folder.toString(), "--nodes\u00A03").err()).contains("U+00A0 (no-break space)");
    }

    @Test
    void convertedConfigKeepsReferencesAndEscapes() throws IOException {
        Path file = Files.writeString(folder.resolve("quorate.toml"), """
                        consensus.engine = "RAFT"
                        server.data_dir = "${UNSET_FOLDER:-state}/q"
                        server.zone = "$${literal}"
                        [[cluster.members]]
                        id = "${UNSET_ID:-1}"
                        address = "${UNSET_HOST:-localhost}:7379"
                        """);

        assertThat(Cli.run("config", "check", file.toString(), "--convert").lines())
                .contains(
                        "engine = \"raft\"",
                        "data_dir = \"${UNSET_FOLDER:-state}/q\"",
                        "zone = \"$${literal}\"",
                        "id = \"${UNSET_ID:-1}\"",
                        "address = \"${UNSET_HOST:-localhost}:7379\"");
    }
}
