package io.quorate.admin.access;

import io.quorate.admin.wire.CertificateOwner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The users of a node: the content of one file. */
public final class Users implements UserLookup {

    private final Map<String, List<Credential.ByToken>> tokens = new HashMap<>();
    private final List<Credential.ByCertificate> certificates = new ArrayList<>();

    Users(List<Credential> credentials) {
        for (Credential credential : credentials) {
            if (credential instanceof Credential.ByToken token) {
                tokens.computeIfAbsent(token.user().name(), name -> new ArrayList<>()).add(token);
            } else if (credential instanceof Credential.ByCertificate certificate) {
                certificates.add(certificate);
            }
        }
    }

    /**
     * The result of looking up a caller.
     *
     * @param user its user; absent if the caller is unknown
     * @param problem the reason why it is unknown, without any part of its token or certificate
     */
    public record Finding(Optional<User> user, String problem) {
        public static Finding of(User user) {
            return new Finding(Optional.of(user), "");
        }

        public static Finding nobody(String problem) {
            return new Finding(Optional.empty(), problem);
        }
    }

    /** Whether a line names this user. */
    public boolean has(String name) {
        return tokens.containsKey(name)
                || certificates.stream().anyMatch(line -> line.user().name().equals(name));
    }

    @Override
    public Finding find(Caller caller, Instant now) {
        if (caller.token().isPresent()) {
            return byToken(caller.token().get(), now);
        }
        return caller.certificate()
                .map(this::byCertificate)
                .orElseGet(() -> Finding.nobody("a token or a certificate is needed here"));
    }

    private Finding byToken(String token, Instant now) {
        byte[] presented = TokenText.hash(token);
        String name = TokenText.name(token).orElse("");
        boolean expired = false;
        for (Credential.ByToken known : tokens.getOrDefault(name, List.of())) {
            if (known.isHash(presented)) {
                if (!known.hasExpired(now)) {
                    return Finding.of(known.user());
                }
                expired = true;
            }
        }
        return Finding.nobody(expired ? "the token has expired" : "the token is not known here");
    }

    private Finding byCertificate(CertificateOwner names) {
        Optional<User> strongest = Optional.empty();
        for (Credential.ByCertificate known : certificates) {
            boolean isStronger =
                    strongest.isEmpty() || known.user().role().includes(strongest.get().role());
            if (isStronger && known.is(names)) {
                strongest = Optional.of(known.user());
            }
        }
        return strongest
                .map(Finding::of)
                .orElseGet(() -> Finding.nobody("no user here has this certificate"));
    }
}
