package com.example.transport;

import io.quorate.api.ConsensusError;
import io.quorate.api.HostPort;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import io.quorate.transport.net.NetSettings;
import io.quorate.transport.net.NetTransport;
import java.util.List;
import java.util.Optional;

/** Creates transports on plain sockets. Addresses are {@code host:port}. */
public final class PlainTransportProvider implements TransportProvider {

    @Override
    public String name() {
        return "plain";
    }

    @Override
    public String description() {
        return "between processes, over plain sockets, without encryption";
    }

    @Override
    public boolean crossesProcesses() {
        return true;
    }

    @Override
    public Optional<String> addressProblem(String address) {
        return HostPort.problem(address);
    }

    @Override
    public List<Setting> settings() {
        return NetSettings.settings();
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        return NetSettings.problems(settings);
    }

    @Override
    public Transport create(TransportContext context) {
        NetSettings settings = NetSettings.of(context.settings(), context.handshake().node());
        if (settings.tls().isPresent()) {
            throw new ConsensusError.Invalid("the transport 'plain' has no TLS").asException();
        }
        return new NetTransport(context, settings, PlainProtocol::start);
    }
}
