package io.quorate.client.grpc;

import io.grpc.NameResolver;
import io.grpc.netty.GrpcSslContexts;
import io.quorate.group.v1.MembersRequest;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;

/** Refuses versions of gRPC, Netty and Protobuf that are too old for the client. */
public final class Libraries {

    private Libraries() {}

    public static void check(boolean usesTls) {
        String part = "the remote client";
        LibraryCheck.ofShadedPart(part, Libraries.class)
                .needs(Library.PROTOBUF, () -> MembersRequest.getDefaultInstance())
                .needs(Library.GRPC_FOR_CLIENTS, () -> NameResolver.Args.Key.class)
                .needsWhatGrpcNeedsToConnect()
                .enforce();
        if (usesTls) {
            LibraryCheck.ofShadedPart(part + " with TLS", Libraries.class)
                    .needs(Library.NETTY_FOR_TLS, () -> GrpcSslContexts.forClient())
                    .enforce();
        }
    }
}
