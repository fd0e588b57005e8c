package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From where the cluster that {@code init} describes can be administered. */
class InitAdminTest {

    @TempDir
    Path folder;

    @Test
    void adminTokenWorksAtNodesThatDoNotListenOnLoopback() throws IOException {
        assertThat(config("--host=db1,db2,db3", "--secure")).contains("\nadmin = \"open\"");
    }

    @Test
    void nodesOnLoopbackAreAdministeredOnlyThere() throws IOException {
        assertThat(config("--host=localhost", "--secure")).contains("\nadmin = \"local\"");
    }

    @Test
    void clusterWithoutUsersIsNeverOpen() throws IOException {
        assertThat(config("--host=db1,db2,db3", "--tls", "--insecure")).contains("\nadmin = \"local\"", "set bind = ");
    }

    private String config(String... options) throws IOException {
        String[] args = new String[options.length + 2];
        args[0] = "init";
        args[1] = folder.toString();
        System.arraycopy(options, 0, args, 2, options.length);
        Cli init = Cli.run(args);
        assertThat(init.exit()).as(init.err()).isZero();
        return Files.readString(folder.resolve("quorate.toml"));
    }
}
