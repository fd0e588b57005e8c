package io.quorate.server.users;

import io.quorate.admin.access.Caller;
import io.quorate.admin.access.User;
import io.quorate.admin.access.Users;
import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the callers of one namespace, in all protocols and pages: first by the users file, then by its stored
 * users, and last as operators of {@code default}. If a caller sends a token, its certificate is ignored. Thread-safe.
 */
public final class CallerLookup {

    private static final Rights STRANGER =
            Rights.ofRole("an unknown caller", Role.MONITOR).asTenant();

    /** The token of a login as {@code default} that needed no password. */
    private static final String ANONYMOUS = UserIndex.ANY_PASSWORD + AccessControl.DEFAULT_USER;

    private static final String UNKNOWN = "the token is not known here";

    private record FileLoad(Users users, long number) {}

    private final Optional<? extends Supplier<Users>> file;
    private final Supplier<UserIndex> stored;
    private final Supplier<Instant> clock;
    private final CredentialPrefixes prefixes;

    /** The callers of {@code default}; null if these are they. */
    private final @Nullable CallerLookup cluster;

    private volatile @Nullable FileLoad lastLoad;

    /** Creates the callers of a cluster without further namespaces. */
    public CallerLookup(Optional<? extends Supplier<Users>> file, Supplier<UserIndex> stored, Supplier<Instant> clock) {
        this(file, stored, clock, CredentialPrefixes.NONE, null);
    }

    private CallerLookup(
            Optional<? extends Supplier<Users>> file,
            Supplier<UserIndex> stored,
            Supplier<Instant> clock,
            CredentialPrefixes prefixes,
            @Nullable CallerLookup cluster) {
        this.file = file;
        this.stored = stored;
        this.clock = clock;
        this.prefixes = prefixes;
        this.cluster = cluster;
    }

    /** The callers of {@code default}, in a cluster that may have further namespaces. */
    CallerLookup besideNamespaces(BooleanSupplier areInUse, BooleanSupplier anyRequiresLogin) {
        return new CallerLookup(
                file, stored, clock, new CredentialPrefixes(Optional.empty(), areInUse, anyRequiresLogin), null);
    }

    /** The callers of a further namespace, given those of {@code default}. */
    CallerLookup inNamespace(String name, Supplier<UserIndex> users) {
        return new CallerLookup(
                file,
                users,
                clock,
                new CredentialPrefixes(Optional.of(name), () -> true, prefixes.areRequired()),
                this);
    }

    /** The part of a caller that identifies it. */
    public static Caller of(KvCaller caller) {
        return new Caller(
                caller.address(),
                caller.certificate().map(names -> new CertificateOwner(names.subject(), names.uris())),
                caller.token().map(KvToken::secret));
    }

    /** Empty for {@code default}. */
    public Optional<String> namespace() {
        return prefixes.own();
    }

    CredentialPrefixes prefixes() {
        return prefixes;
    }

    /** A caller that names another namespace is refused in the words that that one has for strangers. */
    public Rights identify(KvCaller caller) {
        return namesAnother(caller) ? Rights.ofUnknown(problem(of(caller), caller.namespace())) : identify(of(caller));
    }

    /** Whether a caller names another namespace than this one. */
    public boolean namesAnother(KvCaller caller) {
        return caller.namespace().isPresent()
                && !caller.namespace().get().equals(namespace().orElse(NamespaceRouter.DEFAULT));
    }

    public Rights identify(Caller caller) {
        UserIndex users = stored.get();
        Optional<Rights> anonymous = anonymous(users).filter(rights -> !prefixes.isForeign(caller, users));
        if (anonymous.isPresent() && ignoresCredentials(caller, anonymous.get())) {
            return anonymous.get();
        }
        return find(caller)
                .or(() -> caller.token().isPresent() ? Optional.empty() : anonymous)
                .orElseGet(() -> Rights.ofUnknown(problem(caller, namespace())));
    }

    /**
     * A cluster that has never stored a user ignores tokens, unless a namespace requires a login. One that is open to
     * all ignores certificates, so that operators do not lose their rights halfway through creating their own user.
     */
    private boolean ignoresCredentials(Caller caller, Rights anonymous) {
        return caller.token().isEmpty() ? anonymous.has(Role.ADMIN) : ignoresTokens();
    }

    /** The rights of the user whose credentials a caller shows, with or without the prefix. */
    private Optional<Rights> find(Caller caller) {
        return caller.token()
                .flatMap(prefixes::strip)
                .flatMap(token -> findExactly(caller.withToken(Optional.of(token))))
                .or(() -> findExactly(caller));
    }

    private Optional<Rights> findExactly(Caller caller) {
        if (caller.token().filter(ANONYMOUS::equals).isPresent()) {
            return anonymous(stored.get());
        }
        Optional<Rights> own = inFile(caller).or(() -> inStore(caller));
        return cluster == null ? own : own.map(Rights::asTenant).or(() -> cluster.visitor(caller));
    }

    private Optional<Rights> inFile(Caller caller) {
        return file.flatMap(lines ->
                        lines.get().find(caller, clock.get(), namespace()).user())
                .map(user -> Rights.ofRole(user.name(), user.role()));
    }

    private Optional<Rights> inStore(Caller caller) {
        UserIndex users = stored.get();
        if (caller.token().isEmpty()) {
            return caller.certificate()
                    .flatMap(names -> users.withCertificate(storedName(UserIndex.commonName(names.subject()))));
        }
        String token = caller.token().get();
        return token.startsWith(UserIndex.ANY_PASSWORD)
                ? users.withAnyPassword(token.substring(UserIndex.ANY_PASSWORD.length()))
                : users.withToken(token, clock.get().toEpochMilli());
    }

    /** The name under which a user is stored, given one that may have the prefix. */
    String storedName(String name) {
        UserIndex users = stored.get();
        return prefixes.strip(name)
                .filter(bare -> users.has(bare) || !users.has(name))
                .orElse(name);
    }

    /** An operator's rights in another namespace. A name alone is no proof there. */
    private Optional<Rights> visitor(Caller caller) {
        return caller.token()
                        .filter(token -> token.startsWith(UserIndex.ANY_PASSWORD))
                        .isPresent()
                ? Optional.empty()
                : inFile(caller)
                        .or(() -> inStore(caller))
                        .filter(Rights::isOperator)
                        .map(rights -> rights.asVisitor(NamespacePrefix.add(NamespaceRouter.DEFAULT, rights.user())));
    }

    /** The token, without the prefix, for a login that needs no slow hash. */
    Optional<KvToken> logInAtOnce(String user, String password) {
        Caller withToken = new Caller(Optional.empty(), Optional.empty(), Optional.of(password));
        Optional<Caller> known = Stream.concat(prefixes.strip(password).stream(), Stream.of(password))
                .map(token -> withToken.withToken(Optional.of(token)))
                .filter(caller -> findExactly(caller).filter(Rights::isKnown).isPresent())
                .findFirst();
        return known.flatMap(Caller::token)
                .or(() -> withAnyPassword(user, password))
                .map(KvToken::shown);
    }

    private Optional<String> withAnyPassword(String user, String password) {
        if (!user.equals(AccessControl.DEFAULT_USER)) {
            return stored.get().withAnyPassword(user).map(rights -> UserIndex.ANY_PASSWORD + user);
        }
        // The password itself would stop working as a token once the first user is stored.
        return admitsAnonymous() && !prefixes.isForeignSecret(password) ? Optional.of(ANONYMOUS) : Optional.empty();
    }

    private String problem(Caller caller, Optional<String> namespace) {
        if (file.isPresent()) {
            String problem =
                    file.get().get().find(caller, clock.get(), namespace).problem();
            return problem.isEmpty() ? UNKNOWN : problem;
        }
        return caller.token().isPresent()
                ? UNKNOWN
                : "this cluster requires a login: get a token with 'quorate user login', and give a node its own in server.node_token_file";
    }

    /** A further namespace is never more open than {@code default}. */
    private Optional<Rights> anonymous(UserIndex users) {
        if (cluster == null) {
            return file.isPresent() ? Optional.empty() : users.anonymous();
        }
        Optional<Rights> inCluster = cluster.anonymous(cluster.stored.get());
        return users.has(AccessControl.DEFAULT_USER)
                ? inCluster.flatMap(rights -> users.anonymous()).map(Rights::asTenant)
                : inCluster
                        .filter(rights -> rights.has(Role.ADMIN))
                        .flatMap(rights -> users.anonymous().map(own -> rights.isOperator() ? own : own.asTenant()));
    }

    public boolean admitsAnonymous() {
        return anonymous(stored.get()).isPresent();
    }

    private boolean ignoresTokens() {
        return stored.get().isUnused()
                && (cluster == null
                        ? file.isEmpty() && !prefixes.areRequired().getAsBoolean()
                        : cluster.ignoresTokens());
    }

    /** Whether a caller gets the status without being known to this namespace; see {@link #forStatus}. */
    public boolean showsStatusTo(KvCaller caller) {
        return !hasFile()
                && !namesAnother(caller)
                && (cluster == null || cluster.identify(of(caller)).isOperator());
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
        FileLoad next = new FileLoad(file.orElseThrow().get(), last == null ? 1 : last.number() + 1);
        lastLoad = next;
        return next.number();
    }

    boolean isInFile(String name) {
        return file.isPresent() && file.get().get().has(name, namespace());
    }

    /**
     * The rights that count for the status and the metrics. Only a users file closes those, since without one the nodes
     * have no credentials to ask each other with.
     */
    public Rights forStatus(Rights rights) {
        return rights.isKnown() || hasFile() || cluster != null ? rights : STRANGER;
    }

    /** What the guard of the pages needs to know of a user. */
    public Users.Finding finding(Rights rights) {
        Rights counted = forStatus(rights);
        // The pages for admins, such as the config, are about the whole node.
        boolean isConfined = cluster == null && counted.has(Role.NODE) && !counted.isOperator();
        return counted.role()
                .map(role -> isConfined ? Role.WRITE : role)
                .map(role -> Users.Finding.of(new User(counted.user(), role)))
                .orElseGet(() -> Users.Finding.nobody(
                        counted.refusal().orElseThrow().detail().getMessage()));
    }
}
