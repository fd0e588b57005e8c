package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The library in a class loader of its own, as in a plugin or a web application. */
@Tag("slow")
class PluginTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"false,grpc,replica", "true,thrift,replica", "false,thrift,node", "true,grpc,node"})
    void findsItsPartsAndLeavesNoThread(String isContextLoader, String transport, String host) throws Exception {
        String output = OutsideProjects.run(
                folder,
                "",
                OutsideProjects.java(
                        "-cp",
                        System.getProperty("java.class.path"),
                        PluginHost.class.getName(),
                        isContextLoader,
                        folder.toString(),
                        transport,
                        host));

        assertThat(output).contains("threads left: []");
    }
}
