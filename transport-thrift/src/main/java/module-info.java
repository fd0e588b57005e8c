/** A transport between processes and machines, over Thrift's framed compact protocol. */
module io.quorate.transport.thrift {
    requires transitive io.quorate.api;
    requires com.github.luben.zstd_jni;
    requires io.quorate.transport.net;
    requires org.apache.thrift;
    requires org.slf4j;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    provides io.quorate.api.TransportProvider with
            io.quorate.transport.thrift.ThriftTransportProvider;
}
