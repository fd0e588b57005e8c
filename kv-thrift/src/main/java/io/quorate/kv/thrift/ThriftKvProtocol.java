package io.quorate.kv.thrift;

import io.quorate.api.library.Library;
import io.quorate.api.library.LibraryCheck;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.StatusRequest;
import org.apache.thrift.TConfiguration;

/**
 * The client protocol {@code thrift}: the service {@code KvService} of {@code quorate_kv.thrift},
 * over framed transport.
 */
public final class ThriftKvProtocol implements KvProtocol {

    private final ClientThreads threads = new ClientThreads();

    public ThriftKvProtocol() {}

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

    @Override
    public KvFrontEnd serve(FrontEndContext context) {
        return new ThriftFrontEnd(context, context.budget());
    }
}
