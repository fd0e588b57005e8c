package io.quorate.cli;

import java.security.Security;

/**
 * Turns off the JVM's DNS cache. By default it keeps an address for 30 s and a failed lookup for 10 s, but a container
 * that is moved gets a new address at once.
 */
final class DnsCache {

    private static final String SUCCESS_TTL = "networkaddress.cache.ttl";
    private static final String FAILURE_TTL = "networkaddress.cache.negative.ttl";

    /** The JVM's default, in seconds. */
    private static final String FAILURE_TTL_DEFAULT = "10";

    private DnsCache() {}

    /** Must be called before the first lookup. Values that the user has set stay in effect. */
    static void disable() {
        if (Security.getProperty(SUCCESS_TTL) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(SUCCESS_TTL, "0");
        }
        if (FAILURE_TTL_DEFAULT.equals(Security.getProperty(FAILURE_TTL))) {
            Security.setProperty(FAILURE_TTL, "0");
        }
    }
}
