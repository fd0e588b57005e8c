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
 * <p>Netty's native epoll and BoringSSL are used if their jars are on the class path; otherwise the
 * JDK's selectors and TLS are used.
 */
public final class GrpcTransportProvider implements TransportProvider {

    private static final String FLOW_WINDOW = "flow_window_bytes";
    private static final int FLOW_WINDOW_BYTES = 64 << 20;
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
        return NetSettings.problems(settings);
    }

    @Override
    public List<SettingProblem> fileProblems(Settings settings, ClusterId cluster, NodeId self) {
        List<SettingProblem> tooOld = GrpcLibraries.problems(settings);
        return tooOld.isEmpty() ? NetSettings.fileProblems(settings, cluster, self) : tooOld;
    }

    @Override
    public List<CertificateValidity> certificates(
            Settings settings, ClusterId cluster, NodeId self) {
        return NetSettings.certificates(settings, cluster, self);
    }

    @Override
    public List<Setting> settings() {
        List<Setting> settings = new ArrayList<>(NetSettings.settings("zstd", "gzip"));
        settings.add(
                Setting.size(
                        FLOW_WINDOW,
                        FLOW_WINDOW_BYTES,
                        64 << 10,
                        64 << 20,
                        "The most bytes that a peer may send to this node in one round trip, for the log and for"
                                + " snapshots each. Below that, TCP follows the link. The default shrinks with a heap below 1 GiB, to 16 MiB."));
        return List.copyOf(settings);
    }

    @Override
    public Transport create(TransportContext context) {
        Handshake self = context.handshake();
        NetSettings settings = NetSettings.of(context.settings(), self.node());
        CertificateIdentity identity = new CertificateIdentity(self.cluster(), self.node());
        Tls tls =
                settings.tls()
                        .map(
                                files ->
                                        GrpcLibraries.onHostThread(
                                                () ->
                                                        new Tls(
                                                                files,
                                                                identity,
                                                                settings.tlsHostName())))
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
        return Math.toIntExact(bytes == FLOW_WINDOW_BYTES ? Math.min(bytes, ofHeap) : bytes);
    }
}
