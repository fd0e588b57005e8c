/**
 * The admin port and the cluster page of any group. An application opens them through its builder.
 * The exported packages are internal: the key-value server and the command use them.
 */
module io.quorate.admin {
    requires transitive io.quorate.admin.protocol;
    requires transitive io.quorate.runtime;
    requires com.google.gson;
    requires com.google.common;
    requires io.grpc;
    requires io.grpc.netty;
    requires io.grpc.protobuf;
    requires io.grpc.stub;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires jdk.httpserver;
    requires org.slf4j;
    requires static transitive org.jspecify;

    // gRPC's jars are automatic modules, which cannot declare that they need this.
    requires io.netty.codec.http2;

    exports io.quorate.admin.access;
    exports io.quorate.admin.json;
    exports io.quorate.admin.page;
    exports io.quorate.admin.service;
    exports io.quorate.admin.status;

    provides io.quorate.api.AdminPortProvider with
            io.quorate.admin.port.GrpcAdminPortProvider;
}
