package io.quorate.admin.access;

import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The users of a node: the content of one file. */
public final class Users implements UserLookup {

    private final Map<String, List<Credential.ByToken>> tokens = new HashMap<>();
    private final List<Credential.ByCertificate> certificates = new ArrayList<>();

    Users(List<Credential> credentials) {
        for (Credential credential : credentials) {
            if (credential instanceof Credential.ByToken token) {
                tokens.computeIfAbsent(token.user().name(), name -> new ArrayList<>())
                        .add(token);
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

    /** Whether a line names this user and this namespace. */
    public boolean has(String name, Optional<String> namespace) {
        return Stream.concat(tokens.getOrDefault(name, List.of()).stream(), certificates.stream())
                .map(Credential::user)
                .anyMatch(user -> user.name().equals(name) && user.namespace().equals(namespace));
    }

    /** Whether a line without a namespace gives the role {@code admin}, and has not expired. */
    public boolean hasAdmin(Instant now) {
        Stream<Credential.ByToken> valid =
                tokens.values().stream().flatMap(List::stream).filter(line -> !line.hasExpired(now));
        return Stream.<Credential>concat(valid, certificates.stream())
                .map(Credential::user)
                .anyMatch(user -> user.role() == Role.ADMIN && user.namespace().isEmpty());
    }

    /** Finds a caller by the lines without a namespace. */
    @Override
    public Finding find(Caller caller, Instant now) {
        return find(caller, now, Optional.empty());
    }

    /** Finds a caller by the lines with this namespace. */
    public Finding find(Caller caller, Instant now, Optional<String> namespace) {
        if (caller.token().isPresent()) {
            return byToken(caller.token().get(), now, namespace);
        }
        return caller.certificate()
                .map(names -> byCertificate(names, namespace))
                .orElseGet(() -> Finding.nobody("a token or a certificate is needed here"));
    }

    /** The users of all lines that match a caller, in any namespace, also if they have expired. */
    public List<User> matching(Caller caller) {
        Stream<? extends Credential> lines = caller.token().isPresent()
                ? linesOf(caller.token().get()).stream()
                : certificates.stream()
                        .filter(line -> caller.certificate().filter(line::is).isPresent());
        return lines.map(Credential::user).toList();
    }

    private List<Credential.ByToken> linesOf(String token) {
        byte[] presented = TokenText.hash(token);
        List<Credential.ByToken> lines = new ArrayList<>(1);
        for (Credential.ByToken known :
                tokens.getOrDefault(TokenText.name(token).orElse(""), List.of())) {
            if (known.isHash(presented)) {
                lines.add(known);
            }
        }
        return lines;
    }

    private Finding byToken(String token, Instant now, Optional<String> namespace) {
        boolean expired = false;
        for (Credential.ByToken known : linesOf(token)) {
            if (known.user().namespace().equals(namespace)) {
                if (!known.hasExpired(now)) {
                    return Finding.of(known.user());
                }
                expired = true;
            }
        }
        return Finding.nobody(expired ? "the token has expired" : "the token is not known here");
    }

    private Finding byCertificate(CertificateOwner names, Optional<String> namespace) {
        Optional<User> strongest = Optional.empty();
        for (Credential.ByCertificate known : certificates) {
            boolean isStronger = strongest.isEmpty()
                    || known.user().role().includes(strongest.get().role());
            if (isStronger && known.user().namespace().equals(namespace) && known.is(names)) {
                strongest = Optional.of(known.user());
            }
        }
        return strongest.map(Finding::of).orElseGet(() -> Finding.nobody("no user here has this certificate"));
    }
}
