/** Serves clients of etcd's v3 API: a front end, and the program that runs its requests. */
module io.quorate.kv.etcd {
    requires transitive io.quorate.kv.protocol;
    requires com.google.common;
    requires com.google.gson;
    requires com.google.protobuf.util;
    requires io.grpc.protobuf;
    requires io.grpc.stub;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http;
    requires io.netty.common;
    requires io.quorate.kv.grpc;
    requires org.slf4j;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    provides io.quorate.kv.migration.MigrationProvider with
            io.quorate.kv.etcd.migrate.EtcdMigrationProvider;
    provides io.quorate.kv.program.KvProgram with
            io.quorate.kv.etcd.program.EtcdProgram;
    provides io.quorate.kv.protocol.KvFrontEndProvider with
            io.quorate.kv.etcd.EtcdFrontEndProvider;
    provides io.quorate.kv.protocol.traffic.TrafficProvider with
            io.quorate.kv.etcd.traffic.EtcdTrafficProvider,
            io.quorate.kv.etcd.traffic.KubernetesTrafficProvider;
}
