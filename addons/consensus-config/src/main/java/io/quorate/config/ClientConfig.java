package io.quorate.config;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteClientBuilder;
import io.quorate.config.application.ClientReading;
import io.quorate.config.application.ClientSchema;
import io.quorate.config.reader.ConfigError;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The config of a {@link RemoteClient}, checked and ready to connect:
 *
 * <pre>{@code
 * RemoteClient client = ClientConfig.load(Path.of("shop.toml")).connect();
 * }</pre>
 *
 * <p>The file is that of the replicas, or one with only the table {@code [client]}. This class needs the module
 * {@code consensus-client}, and none of a replica. Immutable.
 */
public final class ClientConfig {

    private static final Logger LOG = LoggerFactory.getLogger(ClientConfig.class);

    private final ClientReading reading;

    private ClientConfig(ClientReading reading) {
        this.reading = reading;
    }

    /**
     * Reads a TOML file and its overrides, as {@link ReplicaConfig#load} does. Keys that only replicas use are skipped.
     *
     * @param overrides each as {@code key=value}, such as {@code client.timeout=30s}
     * @throws ConsensusException with {@link ConsensusError.Invalid} that lists all mistakes, each with its place
     */
    public static ClientConfig load(Path file, String... overrides) {
        ClientReading reading = new ClientReading(ProcessSources.read(new ClientSchema(), file, overrides));
        reading.checkFiles();
        ConfigError.refuse(reading.mistakes());
        for (String warning : reading.warnings()) {
            LOG.warn("{}: {}", file, warning);
        }
        return new ClientConfig(reading);
    }

    /** A builder with everything that the config sets, for code that adds to it, such as a token from a vault. */
    public RemoteClientBuilder builder() {
        return reading.builder();
    }

    /** Creates the client, as {@link RemoteClientBuilder#connect} does. */
    public RemoteClient connect() {
        return builder().connect();
    }
}
