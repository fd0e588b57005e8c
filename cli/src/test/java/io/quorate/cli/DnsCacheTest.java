package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.SameJava;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsCacheTest {

    /** A program with its own table of names, in which a host appears and then moves. */
    static final class MovingHost {

        public static void main(String[] args) throws IOException {
            DnsCache.disable();
            Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
            for (String table : List.of("", "127.0.0.2 moving\n", "127.0.0.3 moving\n")) {
                Files.writeString(hosts, table);
                System.out.print(address() + " ");
            }
        }

        private static String address() {
            try {
                return InetAddress.getAllByName("moving")[0].getHostAddress();
            } catch (UnknownHostException e) {
                return "none";
            }
        }
    }

    @Test
    void aHostIsFoundWhereItIsNow(@TempDir Path directory) throws Exception {
        Path hosts = Files.createFile(directory.resolve("hosts"));
        List<String> command = SameJava.command(MovingHost.class, "-Djdk.net.hosts.file=" + hosts);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(output).endsWith("none 127.0.0.2 127.0.0.3 ");
    }
}
