package io.quorate.kv.protocol.access;

import io.quorate.kv.protocol.KvCaller;
import java.net.InetAddress;

/**
 * Who sent a request, for logs and meters.
 *
 * @param user empty if the client is not admitted
 * @param address its IP address, with its port if the protocol knows it; empty if unknown
 * @param protocol such as {@code resp}
 * @param client the name that the client has given itself; empty if it has none
 */
public record Requester(String user, String address, String protocol, String client) {

    public static Requester of(KvCaller caller, Rights rights, String protocol) {
        return new Requester(
                rights.user(), caller.address().map(InetAddress::getHostAddress).orElse(""), protocol, "");
    }
}
