package io.quorate.cli.kv;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Tests of commands that ask a node without replicas. */
abstract class StandaloneNode {

    @TempDir
    Path directory = Path.of("");

    TestNodes nodes;

    @BeforeEach
    void start() throws IOException {
        nodes = TestNodes.standalone(directory, "memory");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** Runs a command of {@code quorate kv}. */
    Cli kv(String... args) {
        List<String> all = new ArrayList<>(List.of("kv", "--endpoints", nodes.address(1)));
        all.addAll(List.of(args));
        return Cli.run(all.toArray(new String[0]));
    }
}
