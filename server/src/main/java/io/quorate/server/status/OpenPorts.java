package io.quorate.server.status;

import io.quorate.admin.status.AdvertisedAddress;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.v1.FrontEndStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.ClientAccess;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.NodeConfig;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** The ports that this node has opened, with the addresses at which they listen. Thread-safe. */
public final class OpenPorts implements StatusPart {

    /** A front end with its call counter. Its address is kept here, since a closed front end may no longer know it. */
    private record ClientPort(KvFrontEnd frontEnd, String address, LongAdder calls) {}

    private final NodeConfig config;
    private final Map<String, ClientPort> byProtocol = new ConcurrentSkipListMap<>();
    private volatile Optional<String> http = Optional.empty();

    private volatile BooleanSupplier admitsAnonymous = () -> false;

    public OpenPorts(NodeConfig config) {
        this.config = config;
    }

    /** Registers a front end, with the counter of its calls. */
    public void add(String protocol, KvFrontEnd frontEnd, LongAdder calls) {
        byProtocol.put(protocol, new ClientPort(frontEnd, frontEnd.address(), calls));
    }

    /** Sets the test for whether callers need neither a token nor a password. */
    public void setAdmission(BooleanSupplier admitsAnonymous) {
        this.admitsAnonymous = admitsAnonymous;
    }

    public void setHttpAddress(String address) {
        http = Optional.of(address);
    }

    public List<KvFrontEnd> frontEnds() {
        return byProtocol.values().stream().map(ClientPort::frontEnd).toList();
    }

    /** The front end of a protocol; empty unless it is open. */
    public Optional<KvFrontEnd> frontEnd(String protocol) {
        return Optional.ofNullable(byProtocol.get(protocol)).map(ClientPort::frontEnd);
    }

    public Set<String> protocols() {
        return Collections.unmodifiableSet(byProtocol.keySet());
    }

    /** The address of a protocol's front end, {@code host:port}; empty if it has none. */
    public Optional<String> clientAddress(String protocol) {
        return Optional.ofNullable(byProtocol.get(protocol)).map(ClientPort::address);
    }

    /** The address of the main protocol's front end; the configured one until it is open. */
    public String clientAddress() {
        return clientAddress(ClientProtocols.MAIN).orElse(config.clientAddress());
    }

    /** The address of the HTTP pages, {@code host:port}; empty if there are none. */
    public Optional<String> httpAddress() {
        return http;
    }

    /**
     * The address at which other machines reach a port. A wildcard host is replaced by the host of this node's peer
     * address.
     */
    public String advertised(String listening) {
        return AdvertisedAddress.of(listening, config.self(), config.members());
    }

    /** The URL of the node's page; empty if it has none. */
    public Optional<String> page() {
        return http.map(address -> (config.httpTls() ? "https://" : "http://") + advertised(address));
    }

    private boolean isOpen() {
        ClientAccess access = config.clients();

        return admitsAnonymous.getAsBoolean() && !access.needsCertificate();
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        byProtocol.forEach((protocol, port) -> {
            FrontEndStatus.Builder frontEnd = status.addFrontEndsBuilder()
                    .setProtocol(protocol)
                    .setAddress(port.address())
                    .setTls(config.clients().tls().isPresent())
                    .setOpen(isOpen())
                    .setCalls(port.calls().sum());
            port.frontEnd().requestBytesMax().ifPresent(frontEnd::setRequestBytesMax);
            port.frontEnd().openConnections().ifPresent(frontEnd::setConnections);
        });
        page().ifPresent(status::setPage);
    }
}
