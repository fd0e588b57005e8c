package io.quorate.kv.protocol.access;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.protocol.KvFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What one user may do, in all protocols. Immutable. */
public final class Rights {

    /** The policy that stands for the role {@code admin}. */
    public static final String ROOT_POLICY = "root";

    /** A space, or one column family in it. */
    private record Area(Space space, String columnFamily, boolean isForWriting) {}

    private final String user;
    private final Optional<Role> role;
    private final Optional<KvFailure> refusal;
    private final StoredUser stored;
    private final Map<Area, KeyRanges> granted;
    private final boolean isOperator;

    private Rights(
            String user,
            Optional<Role> role,
            Optional<KvFailure> refusal,
            StoredUser stored,
            Map<Area, KeyRanges> granted,
            boolean isOperator) {
        this.user = user;
        this.granted = granted;
        this.isOperator = isOperator;
        this.role = role;
        this.refusal = refusal;
        this.stored = stored;
    }

    /** The rights of a user who has a role and nothing else. */
    public static Rights ofRole(String user, Role role) {
        return new Rights(
                user, Optional.of(role), Optional.empty(), StoredUser.getDefaultInstance(), Map.of(), operates(role));
    }

    /** The rights of a caller who is not admitted: none. */
    public static Rights ofUnknown(String problem) {
        return new Rights(
                "",
                Optional.empty(),
                Optional.of(KvFailure.answer(KvErrorCode.UNAUTHENTICATED, problem, false)),
                StoredUser.getDefaultInstance(),
                Map.of(),
                false);
    }

    /** The rights of a stored user, whose policies have these grants. */
    public static Rights of(StoredUser user, List<Grant> ofPolicies) {
        Optional<Role> given =
                user.getPoliciesList().contains(ROOT_POLICY) ? Optional.of(Role.ADMIN) : roleNamed(user.getRole());
        Rights rights = new Rights(
                user.getName(),
                Optional.of(given.orElse(Role.MONITOR)),
                Optional.empty(),
                user,
                new HashMap<>(),
                given.filter(Rights::operates).isPresent() && !user.getConfined());
        Map<Area, List<KeyRanges>> parts = new HashMap<>();
        user.getGrantsList().forEach(grant -> add(grant, parts));
        ofPolicies.forEach(grant -> add(grant, parts));
        parts.forEach((area, keys) -> rights.granted.put(area, KeyRanges.unionOf(keys)));
        rights.granted.replaceAll((area, keys) -> keys.union(rights.granted(area.space(), "", area.isForWriting())));
        return rights;
    }

    private static boolean operates(Role role) {
        return role == Role.MONITOR || role.includes(Role.NODE);
    }

    /** The same rights for a user who is no operator, whatever its role. */
    public Rights asTenant() {
        return isOperator ? new Rights(user, role, refusal, stored, granted, false) : this;
    }

    /** What an operator may do in another namespace: its role and limits, without its grants. */
    public Rights asVisitor(String name) {
        return new Rights(
                name,
                role,
                refusal,
                stored.hasRedisLimits()
                        ? StoredUser.newBuilder()
                                .setRedisLimits(stored.getRedisLimits())
                                .build()
                        : StoredUser.getDefaultInstance(),
                Map.of(),
                isOperator);
    }

    /**
     * Whether the user's role counts in all namespaces, so that it may see their names and states. It does for the
     * users of {@code default} who were given the role {@code admin}, {@code node} or {@code monitor}, unless they are
     * confined.
     */
    public boolean isOperator() {
        return isOperator;
    }

    public static Optional<Role> roleNamed(String word) {
        return Stream.of(Role.values()).filter(role -> role.word().equals(word)).findFirst();
    }

    private static void add(Grant grant, Map<Area, List<KeyRanges>> parts) {
        for (boolean isForWriting : new boolean[] {false, true}) {
            if (isForWriting ? grant.getWrite() : grant.getRead()) {
                parts.computeIfAbsent(
                                new Area(grant.getSpace(), grant.getColumnFamily(), isForWriting),
                                area -> new ArrayList<>())
                        .add(Grants.keysOf(grant));
            }
        }
    }

    public boolean isKnown() {
        return refusal.isEmpty();
    }

    /** Why the caller is not admitted, with the code {@code UNAUTHENTICATED}. */
    public Optional<KvFailure> refusal() {
        return refusal;
    }

    /** Empty unless the caller {@link #isKnown}. */
    public String user() {
        return user;
    }

    /** Every known user has at least {@link Role#MONITOR}. */
    public Optional<Role> role() {
        return role;
    }

    /** Whether the user has a role, and so its rights for all keys. */
    public boolean has(Role needed) {
        return role.isPresent() && role.get().includes(needed);
    }

    /** Whether the user may flush or drop as a whole what it may write. */
    public boolean mayDestroy() {
        return has(Role.WRITE) || stored.getMayDestroy();
    }

    /** The keys that the user may read in a space without column families. */
    public KeyRanges readable(Space space) {
        return readable(space, "");
    }

    public KeyRanges writable(Space space) {
        return writable(space, "");
    }

    public KeyRanges readable(Space space, String columnFamily) {
        return has(Role.READ) ? KeyRanges.ALL : granted(space, columnFamily, false);
    }

    public KeyRanges writable(Space space, String columnFamily) {
        return has(Role.WRITE) ? KeyRanges.ALL : granted(space, columnFamily, true);
    }

    private KeyRanges granted(Space space, String columnFamily, boolean isForWriting) {
        KeyRanges keys = granted.get(new Area(space, columnFamily, isForWriting));
        return keys != null ? keys : granted.getOrDefault(new Area(space, "", isForWriting), KeyRanges.NONE);
    }

    /** Whether the user may read any key of a space. */
    public boolean mayReadSome(Space space) {
        return has(Role.READ) || isGranted(space, false);
    }

    public boolean mayWriteSome(Space space) {
        return has(Role.WRITE) || isGranted(space, true);
    }

    private boolean isGranted(Space space, boolean isForWriting) {
        for (Area area : granted.keySet()) {
            if (area.space() == space && area.isForWriting() == isForWriting) {
                return true;
            }
        }
        return false;
    }

    /** What narrows these rights in Redis's protocol. */
    public Optional<RedisLimits> redisLimits() {
        return stored.hasRedisLimits() ? Optional.of(stored.getRedisLimits()) : Optional.empty();
    }

    /** Whether the user is in the replicated state, and so may have grants. */
    public boolean isStored() {
        return stored.hasSecrets();
    }

    /** Random bytes that belong to a user who {@link #isStored}, and that it does not know. */
    public Bytes salt() {
        return Grants.bytes(stored.getSecrets().getSalt());
    }

    /** The refusal of an action that needs a role; empty if the user has it. */
    public Optional<KvFailure> lacking(Role needed, String what) {
        if (role.isEmpty() || has(needed)) {
            return refusal;
        }
        String problem = "%s needs the role %s, and %s has %s"
                .formatted(what, needed.word(), user, role.get().word());
        return Optional.of(KvFailure.answer(KvErrorCode.PERMISSION_DENIED, problem, false));
    }
}
