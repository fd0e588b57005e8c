package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.config.reader.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransportChangeConfigTest {

    private static final NodeId ONE = NodeId.of(1);

    private static final String STEP_1 = """
            [consensus]
            transport = "thrift"

            [transport_change]
            step = 1
            to = "GRPC"

            [[cluster.members]]
            id = 1
            address = "localhost:7001"
            client_address = "localhost:8001"
            http_address = "localhost:9001"
            """;

    @TempDir
    Path directory;

    private Config read(String sets) throws IOException {
        Path file = Files.writeString(directory.resolve("q.toml"), STEP_1);
        return new ConfigReader()
                .read(
                        file,
                        Map.of(),
                        Stream.of(sets.split(" "))
                                .map("transport_change."::concat)
                                .toList());
    }

    @Test
    void theNewTransportMovesToTheMembersAddressAtStep2() throws IOException {
        NodeConfig first = NodeConfigs.of(read("grpc.keepalive=2s"), ONE);
        NodeConfig second = NodeConfigs.of(read("grpc.keepalive=2s step=2"), ONE);

        assertThat(first.transport()).isEqualTo("thrift");
        assertThat(first.settingsOf(Part.TRANSPORT)).doesNotContainEntry("keepalive", "2s");
        assertThat(second.transport()).isEqualTo("grpc");
        assertThat(second.settingsOf(Part.TRANSPORT)).containsEntry("keepalive", "2s");
        assertThat(second.secondPort()).contains(new HostPort("localhost", 7101));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    step=3 | step | for step 3, set consensus.transport
                    to= | to | must name the new transport
                    to=grcp | to | not 'grcp'; on the class path
                    to=thrift | to | nothing would change
                    port_offset=1000 | port_offset | an address of node 1
                    port_offset=2000 | port_offset | is taken by cluster.members.http_address
                    port_offset=60000 | to | choose a lower port offset
                    grpc.tls_kye=k | grpc.tls_kye | did you mean transport_change.grpc.tls_key
                    grpc.tls_key=k grpc.tls_trust=t | grpc.tls_certificate | is missing
                    grpc.tls_key=k grpc.tls_trust=t grpc.tls_certificate=c | grpc.tls_key | is not there
                    grpc.bind=0.0.0.0 | grpc.bind | transport_change.grpc.insecure
                    grpc.bind=0.0.0.0 step=2 | grpc.bind | transport_change.grpc.insecure
                    """)
    void aMistakeIsNamed(String sets, String key, String problem) throws IOException {
        Config config = read(sets);
        assertThat(Stream.of(config.mistakes(), NodeFiles.mistakes(config, ONE), NodePorts.mistakes(config, ONE))
                        .flatMap(List::stream))
                .anySatisfy(mistake -> {
                    assertThat(mistake.key()).isEqualTo("transport_change." + key);
                    assertThat(mistake.problem()).contains(problem);
                });
    }

    @Test
    void settingsWithoutEffectAreReported() throws IOException {
        assertThat(read("step=0").warnings())
                .contains("transport_change.to has no effect while transport_change.step is 0");
        assertThat(read("thrift.keepalive=2s").warnings())
                .contains("transport_change.thrift.keepalive has no effect while the new transport is 'grpc'");
    }
}
