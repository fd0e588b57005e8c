package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name is what the owner of a provider called it. */
class ConfigAliasesTest {

    /** A transport of somebody else, whose name is an alias for another one here. */
    public static final class TcpTransportProvider implements TransportProvider {

        @Override
        public String name() {
            return "tcp";
        }

        @Override
        public String description() {
            return "A transport of another project.";
        }

        @Override
        public boolean crossesProcesses() {
            return true;
        }

        @Override
        public Transport create(TransportContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private static Config read() {
        return new ConfigReader()
                .read(null, Map.of(), List.of("deployment.mode=standalone", "consensus.transport=tcp"));
    }

    @Test
    void anAliasStandsInWhereNoProviderHasTheName() {
        Config config = read();
        assertThat(config.text("consensus.transport")).isEqualTo("grpc");
        assertThat(config.warnings()).contains("no transport is called tcp here; taking grpc");
    }

    @Test
    void aProviderKeepsItsName(@TempDir Path plugin) throws IOException {
        Path services = Files.createDirectories(plugin.resolve("META-INF/services"));
        Files.writeString(services.resolve(TransportProvider.class.getName()), TcpTransportProvider.class.getName());
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        try (URLClassLoader withPlugin =
                new URLClassLoader(new URL[] {plugin.toUri().toURL()}, usual)) {
            thread.setContextClassLoader(withPlugin);
            Config config = read();
            assertThat(config.text("consensus.transport")).isEqualTo("tcp");
            assertThat(config.warnings()).containsExactly("consensus.transport has no effect on a standalone node");
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
