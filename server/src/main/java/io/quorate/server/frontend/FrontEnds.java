package io.quorate.server.frontend;

import io.quorate.admin.access.AdminAccess;
import io.quorate.api.ConsensusEngine;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.server.access.Gate;
import io.quorate.server.admin.AdminService;
import io.quorate.server.admin.Backups;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.group.KvGroup;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.OpenPorts;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Opens a front end for each client protocol that has an address in the config. */
public final class FrontEnds implements NodeService {

    /** How many bytes a request may have in addition to the largest allowed command. */
    private static final int OVERHEAD_BYTES_MAX = 64 << 10;

    /** How long a stop waits for the calls that peers have forwarded. */
    private static final long DRAIN_SECONDS = 2;

    private final NodeConfig config;
    private final ConsensusEngine engine;
    private final Gate gate;
    private final NodeCredentials credentials;
    private final ClientBudget budget;
    private final CallPaths paths;
    private final Optional<KvService> administration;
    private final PeerDirectory peers;
    private final OpenPorts ports;
    private final HealthReports health;
    private final KvGroup group;
    private final Backups backups;
    private final NativeMetering metering;
    private final FrontEndOpener opener;

    public FrontEnds(
            Gate gate,
            NodeCredentials credentials,
            ClientBudget budget,
            CallPaths paths,
            Optional<AdminService> administration,
            Backups backups,
            OpenPorts ports,
            HealthReports health,
            KvGroup group,
            NativeMetering metering,
            FrontEndOpener opener) {
        this.opener = opener;
        this.group = group;
        this.backups = backups;
        this.metering = metering;
        this.config = group.node().config();
        this.engine = group.engine();
        this.gate = gate;
        this.credentials = credentials;
        this.budget = budget;
        this.paths = paths;
        this.administration = administration.isEmpty() && config.admin() != AdminAccess.CLOSED
                ? Optional.of(backups.ofStandalone())
                : administration.map(AdminService::calls);
        this.peers = group.node().peers();
        this.ports = ports;
        this.health = health;
    }

    @Override
    public Phase phase() {
        return Phase.FRONT_ENDS;
    }

    @Override
    public void start() {
        ports.setAdmission(gate.access()::admitsAnonymous);
        MemberAddresses main = addressesOf(ClientProtocols.MAIN);
        CallPaths.CallPath path = paths.create(main);
        group.peerForwarding().serve(new PeerForwarding.Services(path.local(), path.batches(), path.dryRuns()));
        config.frontEnds()
                .forEach((protocol, configured) ->
                        open(protocol, configured.listen(), paths.create(addressesOf(protocol)), Optional.empty()));
        // Last, so that a node that answers here has opened the ports of its other protocols.
        open(
                ClientProtocols.MAIN,
                config.clientAddress(),
                path,
                administration.map(calls -> opener.administration(calls, main)));
        peers.setOwnClientAddress(ports.advertised(ports.clientAddress()));
        peers.setOwnFrontEnds(new OwnAddresses(config, ports).byProtocol());
        health.start();
    }

    private MemberAddresses addressesOf(String protocol) {
        return new MemberAddresses(engine, member -> opener.addressOf(member, protocol));
    }

    private void open(String protocol, String address, CallPaths.CallPath path, Optional<KvService> admin) {
        KvNode node = new ServedNode(
                protocol, path, metering, gate, health, config, group, backups, opener.router(), new LongAdder());
        KvAdmission admission =
                new CallAdmission(protocol, gate, path, admin, config.forwards(), node.calls(), metering);
        KvFrontEnd frontEnd = opener.open(
                protocol,
                new FrontEndContext(
                        address,
                        credentials.tls(),
                        config.clients().certificates(),
                        config.kvLimits().commandBytesMax() + OVERHEAD_BYTES_MAX,
                        admission,
                        admin.isPresent(),
                        Optional.of(node),
                        budget));
        ports.add(protocol, frontEnd, node.calls());
    }

    @Override
    public void stop() {
        health.stop();
        CompletableFuture<Void> answered = group.peerForwarding().drain();
        ports.frontEnds().forEach(KvFrontEnd::close);
        answered.completeOnTimeout(null, DRAIN_SECONDS, TimeUnit.SECONDS).join();
    }
}
