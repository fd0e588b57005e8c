package io.quorate.config.application;

import io.quorate.config.reader.Reading;
import java.util.List;

/**
 * The table {@code [tls]}, whose files serve the transport, the ports and the client.
 *
 * <p>Invariant: only a switch decides whether a part uses them. Naming a file turns nothing on, since a change of the
 * transport needs the files before the old transport may use them; and an empty value turns nothing off.
 */
record TlsTable(Reading reading) {

    /** Makes the default files relative to the config, and refuses files without a decision on their use. */
    static TlsTable read(Reading reading) {
        for (String key :
                List.of(ApplicationKeys.TLS_CERTIFICATE, ApplicationKeys.TLS_KEY, ApplicationKeys.TLS_TRUST)) {
            reading.defaultPath(key, reading.text(key));
        }
        if (!reading.isGiven(ApplicationKeys.TLS_ENABLED)
                && !reading.givenBelow("tls.").isEmpty()) {
            reading.mistake(
                    ApplicationKeys.TLS_ENABLED,
                    reading.isTrue(ApplicationKeys.CHANGE_TLS)
                            ? "is missing; set it to false until step 3, or to true if TLS was on before the change"
                            : "is missing; set it to true to use the files that you have named");
        }
        return new TlsTable(reading);
    }

    /** Whether a part uses the files: as its own switch says, or else as the table's does. */
    boolean isOnFor(String ownSwitch) {
        return reading.isTrue(reading.firstGiven(ownSwitch, ApplicationKeys.TLS_ENABLED));
    }

    /**
     * Gives the certificate and its key to the part below {@code prefix}.
     *
     * @return false if the part has a certificate of its own, and so gets nothing
     */
    boolean lendCertificate(String prefix) {
        boolean lends = !reading.isFilledIn(prefix + "tls_certificate");
        if (lends) {
            lend(prefix + "tls_certificate", ApplicationKeys.TLS_CERTIFICATE);
            lend(prefix + "tls_key", ApplicationKeys.TLS_KEY);
        }
        return lends;
    }

    /** Gives the authorities to the part below {@code prefix}, unless that has its own. */
    void lendTrust(String prefix) {
        lend(prefix + "tls_trust", ApplicationKeys.TLS_TRUST);
    }

    private void lend(String key, String file) {
        if (reading.text(file).isEmpty() && !reading.isFilledIn(key)) {
            reading.mistake(file, "is empty, but TLS is on; name a file");
        }
        reading.inherit(key, file);
    }
}
