package io.quorate.kv.protocol;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import java.util.List;
import java.util.Optional;

/**
 * Lets nodes serve clients over one protocol. For each provider that a node finds, it accepts the setting
 * {@code server.NAME_listen} and the members' setting {@code NAME_address}, and serves the protocol at these addresses.
 * The provider's own {@link #settings} are {@code NAME.KEY} in the config, and {@link KvNode#settings} returns their
 * values.
 *
 * <p>If the Java client speaks the protocol too, implement and declare a {@link KvProtocol} instead.
 *
 * <p>A front end decodes requests and encodes replies. The rest is shared:
 *
 * <ul>
 *   <li><b>Limits.</b> Count each connection and its buffers in the {@link FrontEndContext#budget}, and refuse the
 *       surplus with an {@link Overload}. {@link FrontEndContext#messageBytesMax} limits a request.
 *   <li><b>TLS.</b> {@link KvTls#serverEngines} creates the engine of each connection, and {@link KvCaller#ofPeer}
 *       identifies the client from its address and its TLS session.
 *   <li><b>Authorization.</b> Get the service for each call from {@link KvAdmission}. A front end with its own commands
 *       checks them with {@link KvNode#refusal}, which knows roles, and refuses users who have rights only for some
 *       keys.
 *   <li><b>Batching.</b> Handle the requests of one read in an {@link io.quorate.support.Burst}, so that the node
 *       proposes their writes together. Put replies in a {@link ReplyQueue}, so that they share a flush.
 *   <li><b>Programs.</b> The package {@code batch} paces and retries the calls of a program.
 *   <li><b>Deadlines and retries.</b> {@link SharedTimer} serves many deadlines with one timer, and {@link Backoff}
 *       computes the delays between attempts.
 * </ul>
 *
 * <p>Another API over gRPC needs even less. It implements {@code GrpcApi} in {@code kv-grpc}, whose server applies the
 * limits and TLS, identifies callers, and answers health checks.
 */
public interface KvFrontEndProvider extends Provider {

    /** The protocol's display name. */
    default String title() {
        return name();
    }

    /**
     * The size of the command for a protocol's largest request. Internal.
     *
     * @param settings the protocol's settings that determine it
     * @hidden
     */
    record CommandNeed(List<String> settings, int bytes) {}

    /**
     * Empty if the protocol has no limit of its own for requests. Internal.
     *
     * @hidden
     */
    default Optional<CommandNeed> commandNeed(Settings settings) {
        return Optional.empty();
    }

    /** The port that nodes listen at by default. */
    int defaultPort();

    /**
     * Binds the address and starts serving.
     *
     * @throws IllegalStateException if the address cannot be bound; the message names it
     * @throws IllegalArgumentException if a TLS file cannot be used; the message names it
     */
    KvFrontEnd serve(FrontEndContext context);

    /** All protocols that nodes can serve: every {@link KvProtocol}, and the providers without a Java client. */
    static Providers<KvFrontEndProvider> all() {
        return Providers.ofType("client protocol", KvFrontEndProvider.class).and(KvProtocol.all());
    }
}
