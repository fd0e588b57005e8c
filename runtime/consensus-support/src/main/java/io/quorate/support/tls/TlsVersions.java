package io.quorate.support.tls;

/**
 * The versions of TLS that peers, client ports and admin ports accept. Internal.
 *
 * @hidden
 */
public final class TlsVersions {

    private TlsVersions() {}

    /** Their names in the JDK, the preferred one first. */
    public static String[] names() {
        return new String[] {"TLSv1.3", "TLSv1.2"};
    }
}
