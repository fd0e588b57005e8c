package io.quorate.admin.access;

import io.quorate.admin.wire.CertificateOwner;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** The token or certificate that identifies a user: one line of a file of users. */
sealed interface Credential {

    User user();

    /**
     * A user's token, known by its hash.
     *
     * @param until the end of its validity; absent if it never expires
     */
    record ByToken(User user, Hash hash, Optional<Instant> until) implements Credential {

        /** Compares hashes in constant time, which prevents timing attacks. */
        boolean isHash(byte[] presented) {
            return MessageDigest.isEqual(hash.bytes(), presented);
        }

        boolean hasExpired(Instant now) {
            return until.isPresent() && !now.isBefore(until.get());
        }
    }

    /** A rule that recognizes a user's certificate. */
    sealed interface ByCertificate extends Credential {
        boolean is(CertificateOwner names);
    }

    /** Matches a certificate by a URI among its alternative names. A final {@code *} matches any one path segment. */
    record ByUri(User user, String uri) implements ByCertificate {
        @Override
        public boolean is(CertificateOwner names) {
            return names.uris().stream().anyMatch(this::matches);
        }

        private boolean matches(String presented) {
            if (!uri.endsWith("/*")) {
                return presented.equals(uri);
            }
            int prefixLength = uri.length() - 1;
            return presented.length() > prefixLength
                    && presented.startsWith(uri.substring(0, prefixLength))
                    && presented.indexOf('/', prefixLength) < 0;
        }
    }

    /** Matches a certificate by its subject. */
    record BySubject(User user, X500Principal subject) implements ByCertificate {
        @Override
        public boolean is(CertificateOwner names) {
            return subject.equals(names.subject());
        }
    }

    /** The SHA-256 of a token. {@code toString} does not reveal it. */
    final class Hash {
        private final byte[] bytes;

        Hash(byte[] bytes) {
            this.bytes = bytes.clone();
        }

        private byte[] bytes() {
            return bytes;
        }

        @Override
        public String toString() {
            return "sha256:***";
        }
    }
}
