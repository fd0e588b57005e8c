package io.quorate.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Passwords;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UserCopyTest {

    private UserTable table = UserTable.getDefaultInstance();
    private final Queue<String> refusals = new ArrayDeque<>();

    private UserCopy copy(List<Policy> policies, StoredUser.Builder... users) {
        return copy(
                policies,
                Stream.of(users)
                        .map(user -> new SourceUsers.User(user.build(), List.of()))
                        .toList());
    }

    private UserCopy copy(List<Policy> policies, List<SourceUsers.User> users) {
        UserCopy copy = new UserCopy(() -> table, this::write, true);
        copy.run(new SourceUsers(users, policies, List.of(), List.of()));
        return copy;
    }

    private void write(UserTable edited) {
        if (!refusals.isEmpty()) {
            throw new KvClientException(refusals.remove(), "refused");
        }
        table = edited.toBuilder().setRevision(table.getRevision() + 1).build();
    }

    private static StoredUser.Builder user(String name) {
        return StoredUser.newBuilder().setName(name);
    }

    private static List<Policy> reading(String prefix) {
        return List.of(Policy.newBuilder()
                .setName("p")
                .addGrants(Grants.ofPrefix(Grant.Space.ETCD, Bytes.utf8(prefix)).setRead(true))
                .build());
    }

    @Test
    void repeatedCopyChangesNothing() {
        copy(reading("a"), user("u").addPolicies("p"));
        UserTable first = table;
        UserCopy again = copy(reading("a"), user("u").addPolicies("p"));
        assertThat(table).isEqualTo(first);
        assertThat(again.users()).containsExactly("u");
        assertThat(again.left()).isEmpty();
    }

    @Test
    void passwordsAreHashedForTheCluster() {
        Bytes sha256 = Passwords.sha256(Bytes.utf8("secret"));
        copy(List.of(), List.of(new SourceUsers.User(user("u").build(), List.of(sha256))));
        Secrets secrets = table.getUsers(0).getSecrets();
        assertThat(secrets.getPasswordsList()).containsExactly(Passwords.stored(secrets, Bytes.utf8("secret")));
    }

    @Test
    void namesWhatWouldChangeOrOpenTheCluster() {
        table = table.toBuilder().setLoginRequired(true).build();
        copy(reading(""), user("old"));
        UserTable before = table;
        UserCopy copy = copy(
                reading("a"),
                user("old").setRole("admin"),
                user("wider").addPolicies("p"),
                user("default"),
                user("open").setAnyPassword(true),
                user("two words"));
        assertThat(table).isEqualTo(before);
        assertThat(copy.users()).isEmpty();
        assertThat(copy.left())
                .map(text -> text.split("'", -1)[1])
                .containsExactly("p", "old", "wider", "default", "open", "two words");
    }

    @Test
    void goesOnAfterAConflictOrOneInvalidUserButNotWithoutTheRight() {
        refusals.addAll(List.of(KvErrorCode.CONFLICT, KvErrorCode.INVALID_OPERATION));
        assertThat(copy(List.of(), user("a"), user("b")).users()).containsExactly("b");
        refusals.add(KvErrorCode.PERMISSION_DENIED);
        assertThat(copy(List.of(), user("c"), user("d")).left())
                .containsExactly("user 'c': refused", "user 'd': refused");
    }

    @Test
    void aCopyIsCompleteUnlessTheClusterLacksAUserOrAPolicy() {
        assertThat(copy(reading("a"), user("u"), user("default")).isComplete()).isTrue();
        assertThat(copy(reading("b"), user("u")).isComplete()).isFalse();

        refusals.add(KvErrorCode.PERMISSION_DENIED);
        assertThat(copy(List.of(), user("v")).isComplete()).isFalse();
    }

    @Test
    void aCopyIsIncompleteIfTheSourceKeptUsersBack() {
        UserCopy copy = new UserCopy(() -> table, this::write, true);
        copy.run(new SourceUsers(List.of(), List.of(), List.of("all users"), List.of(), true));
        assertThat(copy.isComplete()).isFalse();
    }
}
