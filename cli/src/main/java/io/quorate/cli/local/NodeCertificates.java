package io.quorate.cli.local;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.internal.DurableFiles;
import io.quorate.cli.tls.CertificateAuthority;
import io.quorate.support.tls.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/** The TLS files of a new cluster: {@code ca.crt}, and {@code N.crt} and {@code N.key} per node. */
public final class NodeCertificates {
    private NodeCertificates() {}

    /** Whether a transport can use TLS between nodes. */
    public static boolean isSupportedBy(String transport) {
        return Providers.transports().named(transport).settings().stream()
                .anyMatch(setting -> setting.key().equals("tls_certificate"));
    }

    /**
     * Replaces a folder by one with a new authority and certificates for nodes 1 to {@code nodes}.
     *
     * @param hosts the hosts of each node
     */
    public static void issue(Path folder, String cluster, Duration validity, int nodes, IntFunction<List<String>> hosts)
            throws IOException {
        Folders.recreate(folder);
        CertificateAuthority authority = new CertificateAuthority("quorate " + cluster, validity);
        authority.writeTo(folder.resolve("ca.crt"));
        for (int id = 1; id <= nodes; id++) {
            issue(authority, folder, cluster, id, hosts.apply(id));
        }
    }

    private static void issue(CertificateAuthority authority, Path folder, String cluster, int id, List<String> hosts)
            throws IOException {
        Set<String> names = new LinkedHashSet<>(hosts);
        if (names.contains("localhost")) {
            names.add(InetAddress.getLoopbackAddress().getHostAddress());
            names.add("::1");
        }
        String uri = "quorate://" + cluster + "/node/" + id;
        Path key = folder.resolve(id + ".key");
        Files.deleteIfExists(key);
        authority.issue(folder.resolve(id + ".crt"), key, uri, List.copyOf(names));
    }

    /**
     * Issues a certificate for each node that has none for this cluster. The private key of the original certificate
     * authority was not kept, so a new authority signs them, and is appended to {@code ca.crt}. Does nothing unless
     * {@link #issue} has created the folder.
     *
     * @param hosts the hosts of each node
     * @return whether a certificate was issued
     */
    static boolean issueMissing(Path folder, ClusterId cluster, Map<NodeId, List<String>> hosts) throws IOException {
        Path trust = folder.resolve("ca.crt");
        List<NodeId> missing = hosts.keySet().stream()
                .filter(node -> !exists(folder, cluster, node))
                .toList();
        if (missing.isEmpty() || !isOurs(trust)) {
            return false;
        }
        int number = PemFiles.certificates(trust).size() + 1;
        CertificateAuthority authority =
                new CertificateAuthority("quorate " + number + " " + cluster, NewCluster.CERTIFICATE_VALIDITY);
        Path added = folder.resolve("ca.crt.new");
        authority.writeTo(added);
        DurableFiles.write(trust, Files.readString(trust).strip() + "\n" + Files.readString(added));
        Files.delete(added);
        for (NodeId node : missing) {
            issue(authority, folder, cluster.name(), node.value(), hosts.getOrDefault(node, List.of()));
        }
        return true;
    }

    private static boolean exists(Path folder, ClusterId cluster, NodeId node) {
        Path file = folder.resolve(node + ".crt");
        return Files.exists(file)
                && CertificateIdentity.of(PemFiles.certificates(file).get(0))
                        .equals(Optional.of(new CertificateIdentity(cluster, node)));
    }

    /** Whether the first certificate authority in the file was created by Quorate, and not by the operator. */
    private static boolean isOurs(Path trust) {
        return Files.exists(trust)
                && PemFiles.certificates(trust)
                        .get(0)
                        .getSubjectX500Principal()
                        .getName()
                        .startsWith("CN=quorate ");
    }

    /** The lines of a config that name the files in {@code folder}. */
    public static String settings(String folder) {
        return "tls_certificate = %s\ntls_key = %s\ntls_trust = %s"
                .formatted(
                        LocalClusterConfig.quoted(folder + "/{node}.crt"),
                        LocalClusterConfig.quoted(folder + "/{node}.key"),
                        LocalClusterConfig.quoted(folder + "/ca.crt"));
    }
}
