/**
 * The admin port, the client port and the cluster page of any group. An application opens them through its builder. The
 * module has no API of its own.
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
    requires jdk.management;
    requires org.slf4j;
    requires static transitive org.jspecify;

    // gRPC's jars are automatic modules, which cannot declare that they need this.
    requires io.netty.codec.http2;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.admin.access;
    opens io.quorate.admin.json;
    opens io.quorate.admin.page;
    opens io.quorate.admin.service;
    opens io.quorate.admin.status;

    uses io.quorate.support.observe.MetricsPageProvider;

    provides io.quorate.runtime.replica.AdminPortProvider with
            io.quorate.admin.port.GrpcAdminPortProvider,
            io.quorate.admin.port.GrpcClientPortProvider;
}
