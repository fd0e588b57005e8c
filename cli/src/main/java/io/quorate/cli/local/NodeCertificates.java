package io.quorate.cli.local;

import io.quorate.api.Providers;
import io.quorate.cli.tls.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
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
    public static void issue(
            Path folder,
            String cluster,
            Duration validity,
            int nodes,
            IntFunction<List<String>> hosts)
            throws IOException {
        Folders.recreate(folder);
        CertificateAuthority authority = new CertificateAuthority("quorate " + cluster, validity);
        authority.writeTo(folder.resolve("ca.crt"));
        for (int id = 1; id <= nodes; id++) {
            Set<String> names = new LinkedHashSet<>(hosts.apply(id));
            if (names.contains("localhost")) {
                names.add(InetAddress.getLoopbackAddress().getHostAddress());
                names.add("::1");
            }
            String uri = "quorate://" + cluster + "/node/" + id;
            authority.issue(
                    folder.resolve(id + ".crt"),
                    folder.resolve(id + ".key"),
                    uri,
                    List.copyOf(names));
        }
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
