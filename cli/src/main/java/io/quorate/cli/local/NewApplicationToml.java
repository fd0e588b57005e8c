package io.quorate.cli.local;

import io.quorate.config.application.ReplicaReading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The text of a new application's {@code quorate.toml}, with comments for its developer. */
public final class NewApplicationToml {

    /** The name of the admin port among {@link NewCluster#otherPorts}. */
    public static final String ADMIN = "admin";

    private NewApplicationToml() {}

    static String of(NewCluster cluster, List<NewClusterToml.MemberText> members) {
        return """
                # The config of all replicas of this application, and of its clients.
                # Each replica gets its ID from QUORATE_NODE, or from -Dquorate.node.
                # Every key, with its type and default:  quorate config keys --application
                # Check it after a change:  quorate config check quorate.toml
                # Paths are relative to this file, so its folder can be moved and copied.

                [cluster]
                # The certificates have this name in them.
                name = %s
                %s
                [consensus]
                # Once the group has data, change it with 'quorate cluster switch-engine'.
                engine = %s
                # A running group changes it, or its TLS, with the transport_change settings.
                transport = %s

                [tls]
                # For the replicas, both ports and the client, with the files in the folder tls.
                # A machine needs only ca.crt, and the certificates and keys of its own replicas.
                enabled = true

                [server]
                # Each replica has its own subfolder here.
                data_dir = "data"
                # Who may call the ports. Their tokens are in the folder tokens.
                users = "users"

                [client]
                token_file = "tokens/write.token"
                """.formatted(
                        LocalClusterConfig.quoted(cluster.name()),
                        members.stream().map(NewApplicationToml::member).collect(Collectors.joining()),
                        LocalClusterConfig.quoted(cluster.engine()),
                        LocalClusterConfig.quoted(cluster.transport()));
    }

    private static String member(NewClusterToml.MemberText member) {
        return """

                [[cluster.members]]
                id = %s
                # For the other replicas, remote clients, the quorate command, and browsers.
                address = %s
                client_address = %s
                admin_address = %s
                http_address = %s
                """.formatted(
                        member.id(),
                        LocalClusterConfig.quoted(member.address()),
                        LocalClusterConfig.quoted(member.clientAddress()),
                        LocalClusterConfig.quoted(member.otherAddresses().getOrDefault(ADMIN, "")),
                        LocalClusterConfig.quoted(member.httpAddress()));
    }

    static ReplicaReading read(Path file, String toml) throws IOException {
        Files.writeString(file, toml);
        ReplicaReading reading = ApplicationFile.read(file);
        reading.checkAllNodes();
        if (!reading.mistakes().isEmpty()) {
            throw new IllegalArgumentException(reading.mistakes().stream()
                    .map(mistake -> mistake.key() + " " + mistake.problem())
                    .collect(Collectors.joining(System.lineSeparator())));
        }
        return reading;
    }
}
