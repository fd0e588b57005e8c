package io.quorate.kv.migration;

import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import java.util.List;

/**
 * The users and policies of a migration's source, in the cluster's terms.
 *
 * @param left what the cluster cannot express, each with its reason, such as {@code user 'shop': its pattern '*:cart'
 *     is no prefix}
 * @param advice what the operator has to do next, if the cluster then has any of these users
 * @param lacksUsers whether {@code left} has whole users, and not only some of their rights
 */
public record SourceUsers(
        List<User> users, List<Policy> policies, List<String> left, List<String> advice, boolean lacksUsers) {

    public static final SourceUsers NONE = new SourceUsers(List.of(), List.of(), List.of(), List.of());

    /** With every user of the source. */
    public SourceUsers(List<User> users, List<Policy> policies, List<String> left, List<String> advice) {
        this(users, policies, left, advice, false);
    }

    /**
     * One user.
     *
     * @param rights its secrets are ignored
     * @param passwordSha256s the SHA-256 of each of its passwords, if the source gives them out
     */
    public record User(StoredUser rights, List<Bytes> passwordSha256s) {}
}
