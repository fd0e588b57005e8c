package io.quorate.transport.grpc;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.CertificateValidity;
import io.quorate.api.ClusterId;
import io.quorate.api.Handshake;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import io.quorate.transport.net.NetSettings;
import io.quorate.transport.net.NetTransport;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates transports over gRPC. Addresses are {@code host:port}.
 *
 * <p>Netty's native epoll and BoringSSL are used if their jars are on the class path; otherwise the JDK's selectors and
 * TLS are used.
 */
public final class GrpcTransportProvider implements TransportProvider {

    private static final String FLOW_WINDOW = "flow_window_bytes";
    private static final int FLOW_WINDOW_BYTES_MIN = 64 << 10;
    private static final int FLOW_WINDOW_BYTES_MAX = 64 << 20;
    private static final int SMALL_FLOW_WINDOW_BYTES = 16 << 20;

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public String description() {
        return "between processes and machines, over gRPC streams, with mutual TLS";
    }

    @Override
    public boolean crossesProcesses() {
        return true;
    }

    @Override
    public Optional<String> addressProblem(String address) {
        return HostPort.problem(address).or(() -> hostProblem(HostPort.parse(address)));
    }

    private static Optional<String> hostProblem(HostPort address) {
        try {
            PeerChannels.authority(address);
            return Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.of("'" + address.host() + "' is no host name");
        }
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        List<SettingProblem> problems = new ArrayList<>(NetSettings.problems(settings));
        if (flowWindowBytes(settings) < FLOW_WINDOW_BYTES_MIN) {
            problems.add(new SettingProblem(FLOW_WINDOW, "must be at least 64KiB, or 0 to follow the heap"));
        }
        return problems;
    }

    @Override
    public List<SettingProblem> fileProblems(Settings settings, ClusterId cluster, NodeId self) {
        List<SettingProblem> tooOld = GrpcLibraries.problems(settings);
        return tooOld.isEmpty() ? NetSettings.fileProblems(settings, cluster, self) : tooOld;
    }

    @Override
    public List<CertificateValidity> certificates(Settings settings, ClusterId cluster, NodeId self) {
        return NetSettings.certificates(settings, cluster, self);
    }

    @Override
    public List<Setting> settings() {
        List<Setting> settings = new ArrayList<>(NetSettings.settings("zstd", "gzip"));
        settings.add(
                Setting.size(
                        FLOW_WINDOW,
                        0,
                        0,
                        FLOW_WINDOW_BYTES_MAX,
                        "The most bytes that a peer may send to this node in one round trip, for the log and for"
                                + " snapshots each; at least 64 KiB. Below that, TCP follows the link. With 0, it is a sixteenth of the heap, from 16 to 64 MiB."));
        return List.copyOf(settings);
    }

    @Override
    public Transport create(TransportContext context) {
        SettingProblem.refuse(problems(context.settings()));
        Handshake self = context.handshake();
        NetSettings settings = NetSettings.of(context.settings(), self.node());
        CertificateIdentity identity = new CertificateIdentity(self.cluster(), self.node());
        Tls tls = settings.tls()
                .map(files -> GrpcLibraries.onHostThread(() -> new Tls(files, identity, settings.tlsHostName())))
                .orElse(null);
        return new NetTransport(
                context,
                settings,
                new GrpcNetwork(tls, flowWindowBytes(context.settings())),
                Optional.ofNullable(tls).map(Tls::reload));
    }

    private static int flowWindowBytes(Settings settings) {
        long bytes = settings.size(FLOW_WINDOW);
        long ofHeap = Math.max(SMALL_FLOW_WINDOW_BYTES, Runtime.getRuntime().maxMemory() / 16);
        return Math.toIntExact(bytes == 0 ? Math.min(FLOW_WINDOW_BYTES_MAX, ofHeap) : bytes);
    }
}
