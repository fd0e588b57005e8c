package io.quorate.cli.migrate;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Adds the policies and users of a source to those of the cluster, one by one. It changes none that the cluster has,
 * and nothing for callers without credentials. So it can be repeated, and takes no right from the operator.
 */
final class UserCopy {

    private static final int ATTEMPTS_MAX = 5;

    private final Supplier<UserTable> read;
    private final Consumer<UserTable> write;
    private final boolean isClusterOpen;

    /** The names of what the cluster now has as the source has it. */
    private final List<String> users = new ArrayList<>();

    private final List<String> policies = new ArrayList<>();
    private final List<String> left = new ArrayList<>();

    private SourceUsers source = SourceUsers.NONE;

    /** Why the cluster takes no further change. */
    private Optional<String> obstacle = Optional.empty();

    UserCopy(Supplier<UserTable> read, Consumer<UserTable> write, boolean isClusterOpen) {
        this.read = read;
        this.write = write;
        this.isClusterOpen = isClusterOpen;
    }

    void run(SourceUsers source) {
        this.source = source;
        left.addAll(source.left());
        for (Policy policy : source.policies()) {
            copy("policy", policy.getName(), policies, editor -> add(policy, editor));
        }
        for (SourceUsers.User user : source.users()) {
            copy("user", user.rights().getName(), users, editor -> add(user, editor));
        }
    }

    List<String> users() {
        return users;
    }

    List<String> policies() {
        return policies;
    }

    /**
     * Whether the cluster has all users and policies of the source, except the user {@code default}, which is never
     * copied.
     */
    boolean isComplete() {
        return !source.lacksUsers()
                && policies.size() == source.policies().size()
                && source.users().stream()
                        .map(user -> user.rights().getName())
                        .allMatch(name -> users.contains(name) || name.equals(AccessControl.DEFAULT_USER));
    }

    List<String> left() {
        return left;
    }

    /** The {@code edit} returns why it leaves the table as it is; empty if all is well. */
    private void copy(String kind, String name, List<String> copied, Function<UserEditor, Optional<String>> edit) {
        obstacle.or(() -> store(edit))
                .ifPresentOrElse(
                        why -> left.add(kind + " " + Grants.quote(Bytes.utf8(name)) + ": " + why),
                        () -> copied.add(name));
    }

    private Optional<String> store(Function<UserEditor, Optional<String>> edit) {
        for (int attempt = 1; ; attempt++) {
            try {
                UserEditor editor = new UserEditor(read.get());
                Optional<String> problem = edit.apply(editor);
                UserTable edited = editor.table();
                if (!edited.equals(editor.original())) {
                    write.accept(edited);
                }
                return problem;
            } catch (KvFailure invalid) {
                return Optional.of(invalid.detail().getMessage());
            } catch (KvClientException e) {
                if (e.isInvalid()) {
                    return Optional.of(String.valueOf(e.getMessage()));
                }
                if (!e.isConflict() || attempt == ATTEMPTS_MAX) {
                    return giveUp(e);
                }
            } catch (OutcomeUnknownException e) {
                if (attempt == ATTEMPTS_MAX) {
                    return giveUp(e);
                }
            }
        }
    }

    private Optional<String> giveUp(RuntimeException cause) {
        obstacle = Optional.of(String.valueOf(cause.getMessage()));
        return obstacle;
    }

    private static Optional<String> add(Policy policy, UserEditor editor) {
        Optional<Policy> existing = editor.policy(policy.getName());
        if (existing.isEmpty()) {
            editor.put(policy);
        }
        return existing.filter(own -> !Set.copyOf(own.getGrantsList()).equals(Set.copyOf(policy.getGrantsList())))
                .map(own -> "the cluster has another policy of this name");
    }

    private Optional<String> add(SourceUsers.User user, UserEditor editor) {
        StoredUser rights = user.rights();
        Optional<String> problem = problem(rights, editor);
        Optional<StoredUser> existing = editor.user(rights.getName());
        if (problem.isEmpty() && existing.isEmpty()) {
            Secrets secrets = Passwords.newSecrets();
            editor.put(rights.toBuilder()
                    .setSecrets(secrets.toBuilder().addAllPasswords(passwords(user, secrets)))
                    .build());
        }
        return problem.or(() ->
                existing.filter(own -> !isSame(user, own)).map(own -> "the cluster has another user of this name"));
    }

    private Optional<String> problem(StoredUser user, UserEditor editor) {
        if (user.getName().equals(AccessControl.DEFAULT_USER)) {
            return Optional.of("it stands for all callers without credentials, in all protocols");
        }
        if (user.getAnyPassword() && !user.getDisabled() && !isOpen(editor)) {
            return Optional.of("it needs no password, and so would open the cluster to all");
        }
        return user.getPoliciesList().stream()
                .filter(name -> !policies.contains(name) && !name.equals(Rights.ROOT_POLICY))
                .findFirst()
                .map(name -> "its policy " + Grants.quote(Bytes.utf8(name)) + " was not copied");
    }

    private boolean isOpen(UserEditor users) {
        return isClusterOpen
                && !users.original().getLoginRequired()
                && users.user(AccessControl.DEFAULT_USER).isEmpty();
    }

    private static boolean isSame(SourceUsers.User user, StoredUser own) {
        return user.rights().toBuilder().setSecrets(own.getSecrets()).build().equals(own)
                && own.getSecrets().getPasswordsList().containsAll(passwords(user, own.getSecrets()));
    }

    private static List<ByteString> passwords(SourceUsers.User user, Secrets secrets) {
        return user.passwordSha256s().stream()
                .distinct()
                .map(sha256 -> Passwords.storedForSha256(secrets, sha256))
                .toList();
    }
}
