package io.quorate.api;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Finds the IP addresses of a host name. A test supplies one to make lookups slow or wrong. */
@FunctionalInterface
public interface NameService {

    /** The JVM's own lookups, with its cache. */
    NameService SYSTEM = host -> List.of(InetAddress.getAllByName(host));

    /**
     * Looks up a name, which is no IP address. It may block for any time, and ignore interrupts.
     *
     * @return the addresses, the preferred one first
     * @throws UnknownHostException if there are none, or the name server has failed
     */
    List<InetAddress> lookUp(String host) throws UnknownHostException;
}
