package io.quorate.kv.resp.tunnel;

import io.quorate.kv.resp.command.Arrival;
import java.net.InetSocketAddress;

/** What the two ends of a tunnel tell each other, in order with the bytes of the connection. */
public sealed interface Signal {

    /**
     * The relay's first message. It sends the client's bytes only after {@link Plain#ACCEPTED}.
     *
     * @param client the client's address
     * @param port the address that the client has connected to
     */
    record Open(Arrival arrival, InetSocketAddress client, InetSocketAddress port) implements Signal {}

    /**
     * The client has sent a login for another namespace. The bytes that follow are its unexecuted input, up to
     * {@link Plain#END_OF_INPUT}.
     */
    record Return(Arrival arrival) implements Signal {}

    /** The signals without fields. */
    enum Plain implements Signal {
        /** The replica serves the connection. */
        ACCEPTED,
        /** No further bytes of the client follow. */
        END_OF_INPUT,
        /** The relay stops: answer the accepted requests, and then close. */
        DRAIN
    }
}
