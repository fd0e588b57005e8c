/** Serves clients of the Redis protocol: a front end, and the program that runs its commands. */
module io.quorate.kv.resp {
    requires transitive io.quorate.kv.protocol;
    requires io.quorate.kv.lua;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires org.slf4j;
    requires static transitive org.jspecify;

    provides io.quorate.kv.migration.MigrationProvider with
            io.quorate.kv.resp.migrate.RespMigrationProvider;
    provides io.quorate.kv.protocol.KvFrontEndProvider with
            io.quorate.kv.resp.RespFrontEndProvider;
    provides io.quorate.kv.program.KvProgram with
            io.quorate.kv.resp.program.RespProgram;
    provides io.quorate.kv.protocol.traffic.TrafficProvider with
            io.quorate.kv.resp.traffic.RespTrafficProvider;
}
