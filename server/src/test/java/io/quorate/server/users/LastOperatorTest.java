package io.quorate.server.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.Users;
import io.quorate.admin.access.UsersFile;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.access.UserEditor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastOperatorTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_000);

    private LastOperator guard = new LastOperator(Optional.empty(), false, NOW);
    private UserTable before = UserTable.getDefaultInstance();

    private static StoredUser.Builder admin(long tokenUntilMillis) {
        StoredUser.Builder user = UserEditor.newUser("ops").setRole("admin");
        user.getSecretsBuilder().addTokensBuilder().setUntilMillis(tokenUntilMillis);
        return user;
    }

    private static UserTable.Builder closedWith(StoredUser.Builder user) {
        return UserTable.newBuilder()
                .addUsers(UserEditor.newDefaultUser().setDisabled(true))
                .addUsers(user);
    }

    private boolean allows(UserTable.Builder after) {
        Throwable refusal = catchThrowable(() -> guard.requireKept(before, after.build()));
        if (refusal != null) {
            assertThat(refusal).hasMessageContaining("would leave no operator");
        }
        return refusal == null;
    }

    @Test
    void onlyAnEnabledAdminAmongTheOperatorsCounts() {
        assertThat(allows(closedWith(admin(0)))).isTrue();
        assertThat(allows(closedWith(admin(0).clearRole().addPolicies("root")))).isTrue();
        assertThat(allows(closedWith(admin(0).setDisabled(true)))).isFalse();
        assertThat(allows(closedWith(admin(0).setConfined(true)))).isFalse();
        assertThat(allows(closedWith(admin(0).setRole("node")))).isFalse();
    }

    @Test
    void anAdminNeedsAWayToLogIn() {
        assertThat(allows(closedWith(admin(0)))).isTrue();
        assertThat(allows(closedWith(admin(1_000)))).isFalse();
        assertThat(allows(closedWith(admin(0).clearSecrets()))).isFalse();

        UserTable.Builder byCertificate = closedWith(admin(0).clearSecrets().setByCertificate(true));
        assertThat(allows(byCertificate)).isFalse();
        guard = new LastOperator(Optional.empty(), true, NOW);
        assertThat(allows(byCertificate)).isTrue();
    }

    @Test
    void aTokenThatWillExpireReplacesOnlyAnotherSuch() {
        assertThat(allows(closedWith(admin(1_001)))).isFalse();

        before = closedWith(admin(1_001)).build();
        assertThat(allows(closedWith(admin(2_000)))).isTrue();
        assertThat(allows(closedWith(admin(1_000)))).isFalse();
    }

    @Test
    void theUserDefaultCountsUntilALoginIsRequired() {
        UserTable.Builder open = UserTable.newBuilder().addUsers(UserEditor.newDefaultUser());
        assertThat(allows(open)).isTrue();
        assertThat(allows(open.setLoginRequired(true))).isFalse();
        assertThat(allows(open.clearUsers())).isFalse();
    }

    @Test
    void aUsersFileCountsIfItHasAnAdmin(@TempDir Path directory) throws IOException {
        before = closedWith(admin(0)).build();
        guard = new LastOperator(fileWith(Role.ADMIN, Optional.empty(), directory), false, NOW);
        assertThat(allows(UserTable.newBuilder())).isTrue();
        guard = new LastOperator(fileWith(Role.NODE, Optional.empty(), directory), false, NOW);
        assertThat(allows(UserTable.newBuilder())).isFalse();
        guard = new LastOperator(
                fileWith(Role.ADMIN, Optional.of(Instant.ofEpochSecond(1_000_000)), directory), false, NOW);
        assertThat(allows(UserTable.newBuilder())).isFalse();
    }

    private static Optional<Users> fileWith(Role role, Optional<Instant> until, Path directory) throws IOException {
        String line = UsersText.line(TokenText.make("filed"), role, until);
        return Optional.of(UsersFile.open(Files.writeString(directory.resolve("users"), line))
                .get());
    }

    @Test
    void aTableThatHadNoOperatorMayStillChange() {
        before = closedWith(admin(0).setConfined(true)).build();
        assertThat(allows(before.toBuilder().addUsers(UserEditor.newUser("app"))))
                .isTrue();
    }
}
