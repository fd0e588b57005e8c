package io.quorate.kv.grpc;

import io.grpc.ServerServiceDefinition;
import io.netty.channel.EventLoopGroup;
import java.util.List;

/**
 * The services that a {@link GrpcFrontEnd} serves. Their methods run on event loops and must not
 * block. They get their caller from {@link CallContext}, and reply through it.
 */
interface GrpcApi {

    /**
     * Creates the services.
     *
     * @param eventLoops the threads that run their methods
     */
    List<ServerServiceDefinition> services(EventLoopGroup eventLoops);

    /** Ends long-lived streams gracefully. Called once the server accepts no new calls. */
    void endStreams();
}
