/** The client of an application's replicas, for processes that hold no replica themselves. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.client {
    requires transitive io.quorate.api;
    requires io.quorate.admin.protocol;
    requires io.quorate.calls;
    requires io.grpc;
    requires io.grpc.netty;
    requires io.grpc.protobuf;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    // gRPC's jars are automatic modules, which cannot declare that they need these.
    requires com.google.common;
    requires io.netty.codec.http2;

    exports io.quorate.client;
    exports io.quorate.client.channel to
            io.quorate.kv.grpc;
}
