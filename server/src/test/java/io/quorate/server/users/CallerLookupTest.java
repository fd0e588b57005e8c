package io.quorate.server.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.access.Caller;
import io.quorate.admin.access.Users;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallerLookupTest {

    private static final Instant NOW = Instant.ofEpochMilli(1_000);

    private final UserEditor editor = new UserEditor(UserTable.getDefaultInstance());
    private Optional<Supplier<Users>> file = Optional.empty();

    private Rights identify(@Nullable String token, @Nullable String subject) {
        return new CallerLookup(file, () -> new UserIndex(editor.table()), () -> NOW)
                .identify(new Caller(
                        Optional.empty(),
                        Optional.ofNullable(subject)
                                .map(name -> new CertificateOwner(new X500Principal(name), List.of())),
                        Optional.ofNullable(token)));
    }

    private static StoredUser.Builder withToken(String name, long untilMillis) {
        StoredUser.Builder user = UserEditor.newUser(name);
        user.getSecretsBuilder()
                .addTokensBuilder()
                .setDigest(Passwords.digest(KvToken.of(name + ".secret")))
                .setUntilMillis(untilMillis);
        return user;
    }

    @Test
    void tokenIsIgnoredOnlyUntilThereAreUsers() {
        assertThat(identify("stale", null).has(Role.ADMIN)).isTrue();
        editor.put(withToken("shop", 0).build());
        assertThat(identify("stale", null).isKnown()).isFalse();
        assertThat(identify("shop.secret", null).role()).contains(Role.MONITOR);
        assertThat(identify(null, null).has(Role.ADMIN)).isTrue();
    }

    @Test
    void eachLoadOfTheFileIsCountedAtOnce() {
        Users[] loaded = {UsersText.read("")};
        CallerLookup callers = new CallerLookup(Optional.of(() -> loaded[0]), () -> UserIndex.EMPTY, () -> NOW);
        long first = callers.fileLoads();
        assertThat(callers.fileLoads()).isEqualTo(first);
        loaded[0] = UsersText.read("");
        assertThat(callers.fileLoads()).isGreaterThan(first);
    }

    @Test
    void expiredAndDisabledUsersAreUnknown() {
        editor.put(withToken("late", 1_000).build());
        editor.put(withToken("early", 1_001).build());
        editor.put(withToken("off", 0).setDisabled(true).setAnyPassword(true).build());
        assertThat(identify("late.secret", null).isKnown()).isFalse();
        assertThat(identify("early.secret", null).isKnown()).isTrue();
        assertThat(identify("off.secret", null).isKnown()).isFalse();
        assertThat(identify(UserIndex.ANY_PASSWORD + "off", null).isKnown()).isFalse();
        assertThat(identify(UserIndex.ANY_PASSWORD + "early", null).isKnown()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"required", "file", "off", "password"})
    void eachWayToRequireALoginRefusesTheDefaultUser(String way) {
        editor.put(UserEditor.newDefaultUser()
                .setDisabled(way.equals("off"))
                .setAnyPassword(!way.equals("password"))
                .build());
        editor.setLoginRequired(way.equals("required"));
        if (way.equals("file")) {
            file = Optional.of(() -> UsersText.read(""));
        }
        assertThat(identify(null, null).isKnown()).isFalse();
        assertThat(identify(UserIndex.ANY_PASSWORD + "default", null).isKnown()).isFalse();
    }

    @Test
    void certificateIdentifiesOnlyUsersWhoAreMeantTo() {
        editor.put(UserEditor.newUser("tenant").setByCertificate(true).build());
        editor.put(withToken("shop", 0).build());
        assertThat(identify(null, "CN=tenant").user()).isEqualTo("default");
        editor.setLoginRequired(true);
        assertThat(identify(null, "CN=tenant, O=Example").user()).isEqualTo("tenant");
        assertThat(identify(null, "CN=shop").isKnown()).isFalse();
        assertThat(identify(null, "CN=other, CN=tenant").isKnown()).isFalse();
        assertThat(identify(null, "O=CN\\=tenant").isKnown()).isFalse();
        assertThat(identify("wrong", "CN=tenant").isKnown()).isFalse();
    }
}
