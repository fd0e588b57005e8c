package io.quorate.kv.protocol.access;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What a valid table of users is. */
public final class UserRules {

    public static final int TABLE_BYTES_MAX = 1 << 20;
    public static final int NAME_BYTES_MAX = 128;
    public static final int GRANTS_MAX = 1_000;

    /** Bounds the time that one login takes. */
    private static final int ITERATIONS_MAX = 10 * Passwords.ITERATIONS;

    private UserRules() {}

    static void check(UserTable table) {
        require(
                table.getSerializedSize() <= TABLE_BYTES_MAX,
                "users and policies may take " + TABLE_BYTES_MAX + " bytes; remove some first");
        Set<String> policies = new HashSet<>(Set.of(Rights.ROOT_POLICY));
        for (Policy policy : table.getPoliciesList()) {
            requireName(policy.getName());
            checkGrants("policy " + policy.getName(), policy.getGrantsList());
            policies.add(policy.getName());
        }
        Set<ByteString> digests = new HashSet<>();
        for (StoredUser user : table.getUsersList()) {
            requireName(user.getName());
            check(user, policies);
            checkSecrets(user, digests);
        }
    }

    /** Whether a user or a policy may have this name. */
    public static boolean isName(String name) {
        return !name.isEmpty()
                && Bytes.utf8(name).size() <= NAME_BYTES_MAX
                && name.codePoints().allMatch(each -> Grants.isPrintable(each) && !Character.isSpaceChar(each));
    }

    private static void requireName(String name) {
        require(
                isName(name),
                "%s is no name: a name has 1 to %d bytes of printable UTF-8, and no spaces"
                        .formatted(Grants.quote(Bytes.utf8(name)), NAME_BYTES_MAX));
    }

    private static void check(StoredUser user, Set<String> policies) {
        String owner = "user " + user.getName();
        require(
                user.getRole().isEmpty() || Rights.roleNamed(user.getRole()).isPresent(),
                owner + " has a role that is none of monitor, read, write, node, admin");
        for (String policy : user.getPoliciesList()) {
            require(policies.contains(policy), owner + " has the unknown policy " + Grants.quote(Bytes.utf8(policy)));
        }
        checkGrants(owner, user.getGrantsList());
    }

    private static void checkGrants(String owner, List<Grant> grants) {
        require(grants.size() <= GRANTS_MAX, owner + " has more than " + GRANTS_MAX + " grants; use shorter prefixes");
        for (Grant grant : grants) {
            Space space = grant.getSpace();
            require(
                    space != Space.SPACE_UNSPECIFIED && space != Space.UNRECOGNIZED,
                    owner + " has a grant for an unknown kind of keys");
            require(
                    space == Space.KEYS || grant.getColumnFamily().isEmpty(),
                    owner + " has a grant with a column family, which only the space keys has");
            require(
                    grant.getRead() || grant.getWrite(),
                    owner + " has a grant that allows neither reading nor writing");
            require(
                    Grants.end(grant)
                            .map(end -> Grants.begin(grant).compareTo(end) < 0)
                            .orElse(true),
                    owner + " has a grant whose range does not end after it begins");
        }
    }

    private static void checkSecrets(StoredUser user, Set<ByteString> digests) {
        Secrets secrets = user.getSecrets();
        require(
                secrets.getSalt().size() == Passwords.SALT_BYTES
                        && secrets.getIterations() >= Passwords.ITERATIONS
                        && secrets.getIterations() <= ITERATIONS_MAX,
                "user %s needs a salt of %d bytes, and %d to %d iterations"
                        .formatted(user.getName(), Passwords.SALT_BYTES, Passwords.ITERATIONS, ITERATIONS_MAX));
        List<ByteString> own = new ArrayList<>(secrets.getPasswordsList());
        secrets.getTokensList().forEach(token -> own.add(token.getDigest()));
        for (ByteString digest : own) {
            require(
                    digest.size() == Passwords.DIGEST_BYTES && digests.add(digest),
                    "user " + user.getName() + " has a password or token that is cut or repeated");
        }
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw KvFailure.answer(KvErrorCode.INVALID_OPERATION, problem, false);
        }
    }
}
