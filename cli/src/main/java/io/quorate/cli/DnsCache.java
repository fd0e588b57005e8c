package io.quorate.cli;

import java.security.Security;

/**
 * Makes Java look up the host of each new connection. By default it caches an address for 30 s, and
 * a failed lookup for 10 s, but a moved container has another address at once.
 */
final class DnsCache {

    private static final String FOUND = "networkaddress.cache.ttl";
    private static final String FAILED = "networkaddress.cache.negative.ttl";

    /** Java's own default. */
    private static final String FAILED_DEFAULT = "10";

    private DnsCache() {}

    /** Takes effect before the first lookup alone. Settings of the user stay. */
    static void disable() {
        if (Security.getProperty(FOUND) == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(FOUND, "0");
        }
        if (FAILED_DEFAULT.equals(Security.getProperty(FAILED))) {
            Security.setProperty(FAILED, "0");
        }
    }
}
