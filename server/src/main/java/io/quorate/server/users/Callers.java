package io.quorate.server.users;

import io.quorate.admin.access.Caller;
import io.quorate.admin.access.User;
import io.quorate.admin.access.Users;
import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Rights;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the callers of all protocols and pages: first by the users file, then by the stored
 * users. If a caller sends a token, its certificate is ignored. Thread-safe.
 */
public final class Callers {

    private static final Rights STRANGER = Rights.ofRole("an unknown caller", KvRole.MONITOR);

    private record FileLoad(Users users, long number) {}

    private final Optional<? extends Supplier<Users>> file;
    private final Supplier<UserIndex> stored;
    private final Supplier<Instant> clock;
    private volatile @Nullable FileLoad lastLoad;

    public Callers(
            Optional<? extends Supplier<Users>> file,
            Supplier<UserIndex> stored,
            Supplier<Instant> clock) {
        this.file = file;
        this.stored = stored;
        this.clock = clock;
    }

    /** The part of a caller that identifies it. */
    public static Caller of(KvCaller caller) {
        return new Caller(
                caller.address(),
                caller.certificate()
                        .map(names -> new CertificateOwner(names.subject(), names.uris())),
                caller.token().map(KvToken::secret));
    }

    public Rights identify(KvCaller caller) {
        return identify(of(caller));
    }

    public Rights identify(Caller caller) {
        UserIndex users = stored.get();
        Optional<Rights> anonymous = anonymous(users);
        if (anonymous.isPresent() && ignoresCredentials(caller, users, anonymous.get())) {
            return anonymous.get();
        }
        Optional<Users.Finding> inFile = file.map(lines -> lines.get().find(caller, clock.get()));
        Optional<User> user = inFile.flatMap(Users.Finding::user);
        if (user.isPresent()) {
            return Rights.ofRole(user.get().name(), KvRole.valueOf(user.get().role().name()));
        }
        Optional<Rights> found =
                caller.token().isPresent()
                        ? withToken(caller.token().get(), users)
                        : caller.certificate()
                                .flatMap(
                                        names ->
                                                users.withCertificate(
                                                        UserIndex.commonName(names.subject())))
                                .or(() -> anonymous);
        return found.orElseGet(
                () ->
                        Rights.ofUnknown(
                                inFile.map(Users.Finding::problem)
                                        .orElseGet(() -> problemWithoutFile(caller))));
    }

    /**
     * A cluster that has never stored a user ignores tokens. One that is open to all ignores
     * certificates, so that operators do not lose their rights halfway through creating their own
     * user.
     */
    private static boolean ignoresCredentials(Caller caller, UserIndex users, Rights anonymous) {
        return caller.token().isPresent() ? users.isUnused() : anonymous.has(KvRole.ADMIN);
    }

    private Optional<Rights> withToken(String token, UserIndex users) {
        if (!token.startsWith(UserIndex.ANY_PASSWORD)) {
            return users.withToken(token, clock.get().toEpochMilli());
        }
        String name = token.substring(UserIndex.ANY_PASSWORD.length());
        return name.equals(AccessControl.DEFAULT_USER)
                ? anonymous(users)
                : users.withAnyPassword(name);
    }

    private static String problemWithoutFile(Caller caller) {
        return caller.token().isPresent()
                ? "the token is not known here"
                : "this cluster requires a login: get a token with 'quorate user login', and give a node its own in server.node_token_file";
    }

    private Optional<Rights> anonymous(UserIndex users) {
        return file.isPresent() ? Optional.empty() : users.anonymous();
    }

    public boolean admitsAnonymous() {
        return anonymous(stored.get()).isPresent();
    }

    boolean ignoresTokens() {
        return file.isEmpty() && stored.get().isUnused();
    }

    public boolean hasFile() {
        return file.isPresent();
    }

    /** A number that grows when the users file has been loaded again. */
    long fileLoads() {
        if (file.isEmpty()) {
            return 0;
        }
        Users present = file.get().get();
        FileLoad last = lastLoad;
        return last != null && last.users().equals(present) ? last.number() : countLoad();
    }

    private synchronized long countLoad() {
        FileLoad last = lastLoad;
        FileLoad next =
                new FileLoad(file.orElseThrow().get(), last == null ? 1 : last.number() + 1);
        lastLoad = next;
        return next.number();
    }

    boolean isInFile(String name) {
        return file.isPresent() && file.get().get().has(name);
    }

    /**
     * The rights that count for the status and the metrics. Only a users file closes those, since
     * without one the nodes have no credentials to ask each other with.
     */
    public Rights forStatus(Rights rights) {
        return rights.isKnown() || hasFile() ? rights : STRANGER;
    }

    /** What the guard of the pages needs to know of a user. */
    public Users.Finding finding(Rights rights) {
        Rights counted = forStatus(rights);
        return counted.role()
                .map(role -> Users.Finding.of(new User(counted.user(), Role.valueOf(role.name()))))
                .orElseGet(
                        () ->
                                Users.Finding.nobody(
                                        counted.refusal().orElseThrow().detail().getMessage()));
    }
}
