package io.quorate.server.users;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Rights;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** One revision of the stored users, prepared for lookups. Disabled users are not found. */
public final class UserIndex {

    public static final UserIndex EMPTY = new UserIndex(UserTable.getDefaultInstance());

    static final UserIndex CLOSED = new UserIndex(
            UserTable.newBuilder().setRevision(1).setLoginRequired(true).build());

    /** Followed by its name, this is the token of a user who logs in with any password. */
    static final String ANY_PASSWORD = "any-password:";

    private static final int SUBJECTS_MAX = 10_000;

    private static final Cache<X500Principal, String> COMMON_NAMES =
            CacheBuilder.newBuilder().maximumSize(SUBJECTS_MAX).build();

    /** The rights are worked out at their first use, since the applying thread builds the index. */
    private record Entry(StoredUser user, Supplier<Rights> lazily) {
        Rights rights() {
            return lazily.get();
        }
    }

    private record Token(Entry owner, long untilMillis) {}

    private final UserTable table;
    private final Map<String, Entry> byName = new HashMap<>();
    private final Map<ByteString, Token> byDigest = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Set<ByteString> digests = new HashSet<>();
    private final Optional<Rights> anonymous;

    public UserIndex(UserTable table) {
        this.table = table;
        Map<String, List<Grant>> policies = new HashMap<>();
        for (Policy policy : table.getPoliciesList()) {
            policies.put(policy.getName(), policy.getGrantsList());
        }

        for (StoredUser user : table.getUsersList()) {
            names.add(user.getName());
            digests.addAll(user.getSecrets().getPasswordsList());
            user.getSecrets().getTokensList().forEach(token -> digests.add(token.getDigest()));
            if (!user.getDisabled()) {
                add(user, policies);
            }
        }
        Optional<Rights> ofDefault = has(AccessControl.DEFAULT_USER)
                ? withAnyPassword(AccessControl.DEFAULT_USER)
                : Optional.of(Rights.ofRole(AccessControl.DEFAULT_USER, Role.ADMIN));
        this.anonymous = table.getLoginRequired() ? Optional.empty() : ofDefault;
    }

    private void add(StoredUser user, Map<String, List<Grant>> policies) {
        Supplier<Rights> rights = Suppliers.memoize(() -> Rights.of(
                user,
                user.getPoliciesList().stream()
                        .flatMap(name -> policies.getOrDefault(name, List.of()).stream())
                        .toList()));
        Entry entry = new Entry(user, rights);
        byName.put(user.getName(), entry);
        for (ByteString digest : user.getSecrets().getPasswordsList()) {
            byDigest.put(digest, new Token(entry, 0));
        }
        for (Secrets.Token token : user.getSecrets().getTokensList()) {
            byDigest.put(token.getDigest(), new Token(entry, token.getUntilMillis()));
        }
    }

    public UserTable table() {
        return table;
    }

    boolean isUnused() {
        return table.getRevision() == 0 && table.getUsersCount() == 0;
    }

    /** The rights of callers without credentials; empty if they are refused. */
    Optional<Rights> anonymous() {
        return anonymous;
    }

    /** Whether a user has this name, even a disabled one. */
    boolean has(String name) {
        return names.contains(name);
    }

    /** Whether a user has this token, even if it is of no use now. */
    boolean hasToken(String text) {
        return !digests.isEmpty() && digests.contains(Passwords.digest(KvToken.shown(text)));
    }

    Optional<StoredUser> user(String name) {
        return Optional.ofNullable(byName.get(name)).map(Entry::user);
    }

    Optional<Rights> withAnyPassword(String name) {
        return Optional.ofNullable(byName.get(name))
                .filter(entry -> entry.user().getAnyPassword())
                .map(Entry::rights);
    }

    /** The rights of a token's user, or its refusal if the token has expired. */
    Optional<Rights> withToken(String text, long nowMillis) {
        Token token = byDigest.isEmpty() ? null : byDigest.get(Passwords.digest(KvToken.shown(text)));
        if (token == null) {
            return Optional.empty();
        }
        boolean isValid = token.untilMillis() == 0 || nowMillis < token.untilMillis();
        return Optional.of(isValid ? token.owner().rights() : Rights.ofUnknown("the token has expired"));
    }

    Optional<Rights> withCertificate(String name) {
        return Optional.ofNullable(byName.get(name))
                .filter(entry -> entry.user().getByCertificate())
                .map(Entry::rights);
    }

    /** Empty unless the subject has exactly one. */
    static String commonName(X500Principal subject) {
        return COMMON_NAMES.asMap().computeIfAbsent(subject, UserIndex::parseCommonName);
    }

    private static String parseCommonName(X500Principal subject) {
        try {
            List<Rdn> names = new LdapName(subject.getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .toList();
            return names.size() == 1 && names.get(0).getValue() instanceof String name ? name : "";
        } catch (InvalidNameException e) {
            return "";
        }
    }
}
