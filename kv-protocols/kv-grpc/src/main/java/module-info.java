/** Carries the calls between clients and nodes of the key-value server over gRPC. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.kv.grpc {
    requires transitive io.quorate.kv.client;
    requires transitive io.quorate.kv.protocol;
    requires io.quorate.client;
    requires transitive io.grpc;
    requires io.grpc.netty;
    requires io.grpc.protobuf;
    requires static io.grpc.services;
    requires io.grpc.stub;
    requires io.netty.buffer;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires io.netty.handler;
    requires transitive io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    // gRPC's jars are automatic modules, which cannot declare that they need this.
    requires com.google.common;

    exports io.quorate.kv.grpc to
            io.quorate.kv.etcd;

    provides io.quorate.kv.protocol.KvProtocol with
            io.quorate.kv.grpc.GrpcKvProtocol;
}
