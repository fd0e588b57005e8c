package io.quorate.server.users;

import static io.quorate.kv.protocol.namespace.NamespaceRouter.DEFAULT;

import io.quorate.admin.access.Caller;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.User;
import io.quorate.admin.access.Users;
import io.quorate.admin.wire.CertificateOwner;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.group.KvGroup;
import io.quorate.server.peer.PeerDirectory;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds the namespace of a client at a shared port, as {@link NamespaceRouter} describes. What {@code default} or the
 * users file knows stays theirs, so a new namespace captures no user. Thread-safe; no method blocks.
 */
@Singleton
public final class NamespaceLookup {

    private final Optional<? extends Supplier<Users>> file;
    private final Supplier<UserIndex> ofDefault;

    private final BooleanSupplier isInUse;
    private final Predicate<String> exists;

    @Inject
    NamespaceLookup(
            NodeCredentials credentials,
            StoredUsers stored,
            KvGroup group,
            Optional<LocalCatalog> catalog,
            UserScope.OfDefault scope) {
        this(
                credentials.users(),
                stored::index,
                catalog.map(known -> use(known, group.node().peers())).orElse(() -> false),
                name -> catalog.flatMap(all -> all.known(name)).isPresent());
        scope.follow(isInUse, () -> catalog.filter(LoginNotice::isAnyIn).isPresent());
    }

    NamespaceLookup(
            Optional<? extends Supplier<Users>> file,
            Supplier<UserIndex> ofDefault,
            BooleanSupplier isInUse,
            Predicate<String> exists) {
        this.file = file;
        this.ofDefault = ofDefault;
        this.isInUse = isInUse;
        this.exists = exists;
    }

    /** A node whose copy of the catalog lags learns of namespaces from its peers' reports. */
    private static BooleanSupplier use(LocalCatalog catalog, PeerDirectory peers) {
        AtomicBoolean isReported = new AtomicBoolean();
        peers.onReport((peer, info) -> isReported.compareAndSet(false, info.getNamespacesCount() > 0));
        return () ->
                catalog.known().getNamespacesCount() > 0 || catalog.known().getDeletedCount() > 0 || isReported.get();
    }

    /** Whether the cluster is known to have, or to have had, a further namespace. */
    boolean isInUse() {
        return isInUse.getAsBoolean();
    }

    /** The namespace need not exist. */
    public String namespaceOf(KvCaller caller) {
        if (caller.namespace().isPresent()) {
            return caller.namespace().get();
        }
        if (!isInUse() || caller.history().isPresent()) {
            return DEFAULT;
        }
        Caller shown = CallerLookup.of(caller);
        return byFile(shown)
                .or(() -> caller.token().isPresent()
                        ? byToken(caller.token().get().secret())
                        : caller.certificate().flatMap(this::byCertificate))
                .orElse(DEFAULT);
    }

    /**
     * The namespace need not exist.
     *
     * @param user {@code default} for a login with a password alone
     */
    public String namespaceOfLogin(String user, Bytes password) {
        if (!isInUse()) {
            return DEFAULT;
        }
        return byName(user).or(() -> byPassword(user, password.toUtf8())).orElse(DEFAULT);
    }

    private Optional<String> byPassword(String user, String password) {
        boolean mayHavePrefix = CredentialPrefixes.isOnToken(password)
                || (user.equals(AccessControl.DEFAULT_USER) && !defaultHasPassword());
        return byFile(new Caller(Optional.empty(), Optional.empty(), Optional.of(password)))
                .or(() -> mayHavePrefix ? byToken(password) : Optional.empty());
    }

    /** Such a password may begin with anything, and only a slow hash would recognize it. */
    private boolean defaultHasPassword() {
        return ofDefault
                .get()
                .user(AccessControl.DEFAULT_USER)
                .filter(user -> user.getSecrets().getPasswordsCount() > 0)
                .isPresent();
    }

    private Optional<String> byFile(Caller caller) {
        List<User> users = file.map(lines -> lines.get().matching(caller)).orElse(List.of());
        return users.isEmpty()
                ? Optional.empty()
                : users.stream()
                        .flatMap(user -> user.namespace().stream())
                        .findFirst()
                        .or(() -> Optional.of(DEFAULT));
    }

    /** A token of {@code default} begins with the name of its user. */
    private Optional<String> byToken(String token) {
        return NamespacePrefix.of(token)
                .filter(name -> exists.test(name) || !TokenText.isToken(token))
                .filter(name -> !ofDefault.get().hasToken(token));
    }

    private Optional<String> byCertificate(CertificateOwner names) {
        return Optional.of(UserIndex.commonName(names.subject()))
                .filter(CredentialPrefixes::isOnCommonName)
                .flatMap(this::byName);
    }

    private Optional<String> byName(String user) {
        return NamespacePrefix.of(user).filter(name -> !ofDefault.get().has(user));
    }
}
