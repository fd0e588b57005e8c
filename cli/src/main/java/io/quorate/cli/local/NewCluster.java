package io.quorate.cli.local;

import com.google.common.io.MoreFiles;
import io.quorate.api.ClusterId;
import io.quorate.api.HostPort;
import io.quorate.api.Providers;
import io.quorate.api.internal.DurableFiles;
import io.quorate.config.application.ReplicaReading;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The properties of a cluster that does not exist yet.
 *
 * @param name its name
 * @param hosts one host for all nodes, or one for each
 * @param zones the zones that the nodes take in turn; empty for none
 * @param nodes the number of nodes, which are numbered from 1 up
 * @param spares the number of additional nodes that get certificates, so that they can join later
 * @param tlsNames further host names for the certificate of every node
 * @param engine the engine's name
 * @param transport the transport's name
 * @param store the store's name
 * @param clientPort the port for clients of the first node; the other nodes on the same host take the next ports; 0 for
 *     free ports
 * @param peerPort the same for the traffic between nodes
 * @param httpPort the same for the pages and metrics of nodes
 * @param otherPorts the same for each additional client protocol that is served, by its name
 * @param tls whether nodes authenticate each other by certificates
 * @param secure whether clients must authenticate, over TLS and with tokens of users; nodes then always authenticate
 *     each other by certificates
 * @param insecure whether clients may be served beyond this machine, without encryption
 */
public record NewCluster(
        String name,
        List<String> hosts,
        List<String> zones,
        int nodes,
        int spares,
        List<String> tlsNames,
        String engine,
        String transport,
        String store,
        int clientPort,
        int peerPort,
        int httpPort,
        Map<String, Integer> otherPorts,
        boolean tls,
        boolean secure,
        boolean insecure) {

    static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(3650);

    /** A host name, whose first label may be a wildcard, or an IP address. */
    private static final Pattern TLS_NAME =
            Pattern.compile("(\\*\\.)?[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*|[0-9A-Fa-f]*(:[0-9A-Fa-f]*){2,7}");

    public NewCluster {
        hosts = List.copyOf(hosts);
        zones = List.copyOf(zones);
        tlsNames = List.copyOf(tlsNames);
        otherPorts = Map.copyOf(otherPorts);
        tls |= secure;
        if (hosts.isEmpty() || (hosts.size() != 1 && hosts.size() != nodes)) {
            throw new IllegalArgumentException(
                    nodes + " nodes need one host for all or one for each, not " + hosts.size());
        }
        boolean isProtected = secure || (tls && insecure);
        if (!isProtected && !hosts.stream().allMatch(HostPort::isLoopback)) {
            throw new IllegalArgumentException(
                    "nodes on other hosts than localhost need --secure; or --tls --insecure, if"
                            + " anybody who reaches them may read and write");
        }
        for (String each : tlsNames) {
            if (!TLS_NAME.matcher(each).matches()) {
                throw new IllegalArgumentException(
                        "--tls-name takes host names without a port, such as db.example or *.db.example, not '%s'"
                                .formatted(each));
            }
        }
        if (nodes < 1 || spares < 0) {
            throw new IllegalArgumentException(
                    "a cluster of %s nodes and %s spare ones makes no sense".formatted(nodes, spares));
        }
    }

    /**
     * Writes the config, the certificates and the tokens. The config comes last, so if it exists, everything else does.
     *
     * @param overwrite whether existing files may be replaced; the data of nodes is never touched
     * @return the config, as nodes will read it
     * @throws IllegalArgumentException that lists every mistake; nothing was written
     * @throws IllegalStateException if a config exists and may not be replaced
     */
    public Config writeTo(ClusterFolder folder, boolean overwrite) throws IOException {
        return write(
                folder,
                overwrite,
                members -> new NewClusterToml(this, members, folder).toString(),
                (file, toml) -> LocalClusterConfig.read(file, toml, List.of()));
    }

    /** As {@link #writeTo}, for an application. Its admin ports are those of {@link NewApplicationToml#ADMIN}. */
    public ReplicaReading writeApplicationTo(ClusterFolder folder, boolean overwrite) throws IOException {
        return write(folder, overwrite, members -> NewApplicationToml.of(this, members), NewApplicationToml::read);
    }

    /** Reads a config by way of a file, and throws an {@link IllegalArgumentException} if it has mistakes. */
    private interface Trial<T> {
        T read(Path file, String toml) throws IOException;
    }

    private <T> T write(
            ClusterFolder folder,
            boolean overwrite,
            Function<List<NewClusterToml.MemberText>, String> text,
            Trial<T> trial)
            throws IOException {
        if (folder.hasConfig() && !overwrite) {
            throw new IllegalStateException(folder.config() + " is there already, and stays as it is");
        }
        new ClusterId(name);
        if (!Providers.transports().named(transport).crossesProcesses()) {
            throw new IllegalArgumentException("transport '" + transport + "' does not cross processes");
        }
        if (tls && !NodeCertificates.isSupportedBy(transport)) {
            throw new IllegalArgumentException("transport '" + transport + "' has no TLS");
        }
        boolean existed = Files.exists(folder.path());
        if (!Files.isDirectory(folder.path())) {
            // Other users may read the config. Keys, tokens and data are private by themselves.
            Files.createDirectories(folder.path());
            DurableFiles.syncDirectory(folder.path().resolve(".."));
        }
        Path temporary = folder.path().resolve("quorate.toml.tmp");
        try {
            String toml = text.apply(members());
            T config = trial.read(temporary, toml);
            if (tls) {
                NodeCertificates.issue(folder.tls(), name, CERTIFICATE_VALIDITY, nodes + spares, this::hostsOf);
            }
            if (secure) {
                NewUsers.writeTo(folder, name);
            }
            DurableFiles.write(folder.config(), toml);
            return config;
        } finally {
            Files.deleteIfExists(temporary);
            if (!existed && MoreFiles.listFiles(folder.path()).isEmpty()) {
                Files.delete(folder.path());
            }
        }
    }

    private List<NewClusterToml.MemberText> members() throws IOException {
        List<Integer> firsts = new ArrayList<>(List.of(peerPort, clientPort, httpPort));
        firsts.addAll(otherPorts.values());
        int wanted = Collections.frequency(firsts, 0) * nodes;
        Iterator<Integer> free =
                UnusedPorts.find(wanted, NewPorts.following(firsts, nodes)).iterator();
        List<NewClusterToml.MemberText> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            String host = hosts.size() == 1 ? hosts.get(0) : hosts.get(i);
            int step = hosts.size() == 1 ? i : 0;
            Function<Integer, String> address =
                    first -> new HostPort(host, first == 0 ? free.next() : first + step).toString();
            Map<String, String> otherAddresses = new TreeMap<>();
            otherPorts.forEach((protocol, first) -> otherAddresses.put(protocol, address.apply(first)));
            members.add(new NewClusterToml.MemberText(
                    i + 1,
                    address.apply(peerPort),
                    address.apply(clientPort),
                    address.apply(httpPort),
                    otherAddresses));
        }
        requireDistinctPorts(members);
        return members;
    }

    private static void requireDistinctPorts(List<NewClusterToml.MemberText> members) {
        Set<String> taken = new HashSet<>();
        for (NewClusterToml.MemberText member : members) {
            for (String address : member.addresses()) {
                if (!taken.add(address)) {
                    throw new IllegalArgumentException(address
                            + " would be taken twice: each node on a host takes the next port of each "
                            + "kind, so leave gaps between them");
                }
            }
        }
    }

    /** The hosts in a node's certificate. A spare node may run on the host of any other. */
    private List<String> hostsOf(int id) {
        List<String> own = hosts.size() == 1 || id > nodes ? hosts : List.of(hosts.get(id - 1));
        return Stream.concat(own.stream(), tlsNames.stream()).toList();
    }
}
