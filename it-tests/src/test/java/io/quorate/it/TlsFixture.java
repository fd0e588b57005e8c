package io.quorate.it;

import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.TlsChannelCredentials;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The certificates of the nodes 1 and 2 in a folder, and calls of an admin port with them. */
record TlsFixture(Path folder) {

    void issue() {
        CertificateAuthority authority = new CertificateAuthority("host");
        authority.writeTo(trust());
        authority.issue(folder, "node-1", "quorate://quorate/node/1");
        authority.issue(folder, "node-2", "quorate://quorate/node/2");
    }

    Path trust() {
        return folder.resolve("trust.crt");
    }

    /** The settings of a transport or an admin port, to which the caller may add. */
    Map<String, String> settings() {
        return new HashMap<>(Map.of(
                "tls_certificate", folder.resolve("node-{node}.crt").toString(),
                "tls_key", folder.resolve("node-{node}.key").toString(),
                "tls_trust", trust().toString()));
    }

    ManagedChannel connect(String address) throws IOException {
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder()
                .trustManager(trust().toFile())
                .keyManager(
                        folder.resolve("node-1.crt").toFile(),
                        folder.resolve("node-1.key").toFile());
        return Grpc.newChannelBuilder(address, tls.build())
                .proxyDetector(target -> null)
                .build();
    }

    static MethodDescriptor<StatusRequest, StatusReply> statusMethod() {
        return MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(StatusRequest.getDefaultInstance()),
                        ProtoUtils.marshaller(StatusReply.getDefaultInstance()))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("quorate.kv.v1.KvService/Status")
                .build();
    }

    static StatusReply status(ManagedChannel channel) {
        return ClientCalls.blockingUnaryCall(
                channel, statusMethod(), CallOptions.DEFAULT, StatusRequest.getDefaultInstance());
    }
}
