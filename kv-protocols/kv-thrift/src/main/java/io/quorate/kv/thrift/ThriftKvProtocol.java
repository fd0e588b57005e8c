package io.quorate.kv.thrift;

import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import io.quorate.support.net.HostLookups;
import java.util.Optional;
import org.apache.thrift.TConfiguration;

/**
 * The client protocol {@code thrift}: the service {@code KvService} of {@code quorate_kv.thrift}, over framed
 * transport.
 */
public final class ThriftKvProtocol implements KvProtocol {

    private final HostLookups lookups;
    private final ClientThreads threads;

    public ThriftKvProtocol() {
        this(HostLookups.ofClients());
    }

    /**
     * With other lookups than those that all clients share. Internal.
     *
     * @hidden
     */
    public ThriftKvProtocol(HostLookups lookups) {
        this.lookups = lookups;
        this.threads = new ClientThreads(lookups);
    }

    @Override
    public String name() {
        return "thrift";
    }

    @Override
    public String title() {
        return "Thrift";
    }

    @Override
    public String description() {
        return "Thrift, framed, compact or binary";
    }

    @Override
    public int defaultPort() {
        return 9_090;
    }

    @Override
    public KvConnection connect(String endpoint, KvSecurity security) {
        LibraryCheck.of("the client protocol thrift", getClass())
                .needs(Library.PROTOBUF, () -> StatusRequest.getDefaultInstance())
                .needs(Library.THRIFT, () -> TConfiguration.class)
                .enforce();
        return new ThriftConnection(endpoint, security, threads);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public Optional<HostLookups> lookups() {
        return Optional.of(lookups);
    }

    @Override
    public KvFrontEnd serve(FrontEndContext context) {
        return new ThriftFrontEnd(context, context.budget());
    }
}
