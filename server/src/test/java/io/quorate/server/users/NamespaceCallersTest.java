package io.quorate.server.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.Users;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Operators;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

/** Where credentials belong, and what they are worth in {@code default} and in {@code shop}. */
class NamespaceCallersTest {

    private static final KvCaller ANONYMOUS = KvCaller.ofPeer(null, null);
    private static final String REFUSED = "refused";

    private final UserEditor ofDefault = new UserEditor(UserTable.getDefaultInstance());
    private final UserEditor ofShop = new UserEditor(UserTable.getDefaultInstance());
    private Optional<Supplier<Users>> file = Optional.empty();
    private boolean isInUse = true;
    private boolean anyRequiresLogin;

    private CallerLookup inDefault() {
        return new CallerLookup(file, () -> new UserIndex(ofDefault.table()), Instant::now)
                .besideNamespaces(() -> isInUse, () -> anyRequiresLogin);
    }

    private CallerLookup inShop() {
        return inDefault().inNamespace("shop", () -> new UserIndex(ofShop.table()));
    }

    private NamespaceLookup lookup() {
        return new NamespaceLookup(
                file, () -> new UserIndex(ofDefault.table()), () -> isInUse, Set.of("shop", "john")::contains);
    }

    /** Stores a user, and returns its token. */
    private static String add(UserEditor users, String name, String role) {
        String token = TokenText.make(name.replace('.', '_'));
        StoredUser.Builder user = UserEditor.newUser(name).setRole(role).setByCertificate(true);
        user.getSecretsBuilder().addTokensBuilder().setDigest(Passwords.digest(KvToken.of(token)));
        users.put(user.build());
        return token;
    }

    private static KvCaller showing(String token) {
        return ANONYMOUS.withToken(Optional.of(KvToken.shown(token)));
    }

    private static KvCaller certified(String name) {
        return new KvCaller(
                Optional.empty(),
                Optional.of(new CertificateOwner(new X500Principal("CN=" + name), List.of())),
                Optional.empty(),
                false);
    }

    private static String who(CallerLookup callers, KvCaller caller) {
        Rights rights = callers.identify(caller);
        return rights.role()
                .map(role -> rights.user() + " " + role.word() + (rights.isOperator() ? " operator" : ""))
                .orElse(REFUSED);
    }

    private String loginAt(String user, String password) {
        return lookup().namespaceOfLogin(user, Bytes.utf8(password));
    }

    @Test
    void tenantIsKnownWithAndWithoutThePrefixAndOnlyAtHome() {
        String token = add(ofShop, "alice", "admin");
        ofShop.setLoginRequired(true);
        for (KvCaller alice : List.of(showing("shop." + token), certified("shop.alice"))) {
            assertThat(lookup().namespaceOf(alice)).isEqualTo("shop");
            assertThat(who(inShop(), alice)).isEqualTo("alice admin");
            assertThat(who(inDefault(), alice)).isEqualTo(REFUSED);
            assertThat(who(inDefault().inNamespace("other", () -> UserIndex.EMPTY), alice))
                    .isEqualTo(REFUSED);
            assertThat(who(inShop(), alice.inNamespace("other"))).isEqualTo(REFUSED);
        }
        assertThat(who(inShop(), showing(token))).isEqualTo("alice admin");
        assertThat(who(inShop(), certified("alice"))).isEqualTo("alice admin");
        assertThat(who(inShop(), ANONYMOUS)).isEqualTo(REFUSED);
        assertThat(who(inShop(), showing("any-password:default"))).isEqualTo(REFUSED);
    }

    @Test
    void onlyOperatorsOfDefaultHaveRightsElsewhere() {
        ofDefault.setLoginRequired(true);
        for (String role : List.of("admin", "node", "monitor")) {
            String token = add(ofDefault, "ops", role);
            for (KvCaller ops : List.of(showing(token), showing("shop." + token), certified("ops"))) {
                assertThat(who(inShop(), ops)).isEqualTo("default.ops " + role + " operator");
            }
        }
        for (String role : List.of("write", "read", "")) {
            KvCaller tenant = showing(add(ofDefault, "app", role));
            assertThat(who(inDefault(), tenant)).startsWith("app").doesNotContain("operator");
            assertThat(who(inShop(), tenant)).isEqualTo(REFUSED);
        }
    }

    @Test
    void namespaceIsOnlyAsOpenAsTheCluster() {
        assertThat(who(inShop(), ANONYMOUS)).isEqualTo("default admin operator");
        assertThat(inShop().logInAtOnce("default", "x")).isPresent();

        ofDefault.setLoginRequired(true);
        assertClosed();
        add(ofShop, "alice", "write");
        assertClosed();
        ofShop.put(UserEditor.newDefaultUser().build());
        assertClosed();

        ofDefault.setLoginRequired(false);
        assertThat(who(inShop(), ANONYMOUS)).isEqualTo("default admin");
        file = Optional.of(() -> UsersText.read(""));
        assertClosed();
    }

    private void assertClosed() {
        assertThat(who(inShop(), ANONYMOUS)).isEqualTo(REFUSED);
        assertThat(who(inShop(), showing("shop.any-password:default"))).isEqualTo(REFUSED);
        assertThat(inShop().logInAtOnce("default", "x")).isEmpty();
        assertThat(inShop().showsStatusTo(ANONYMOUS)).isFalse();
    }

    @Test
    void openDefaultRefusesWhatWasMeantForANamespace() {
        assertThat(who(inDefault(), showing("gone.secret"))).isEqualTo(REFUSED);
        assertThat(who(inDefault(), certified("gone.alice"))).isEqualTo(REFUSED);
        assertThat(inDefault().logInAtOnce("gone.alice", "x")).isEmpty();
        assertThat(inDefault().logInAtOnce("default", "gone.x")).isEmpty();

        assertThat(who(inDefault(), showing(TokenText.make("stray")))).startsWith("default admin");
        assertThat(who(inDefault(), certified("shop.example.com"))).startsWith("default admin");
        assertThat(lookup().namespaceOf(certified("shop.example.com"))).isEqualTo("default");
    }

    @Test
    void nodeThatKnowsNoNamespaceYetAdmitsNoTenant() {
        isInUse = false;
        assertThat(who(inDefault(), showing("shop." + TokenText.make("alice")))).isEqualTo(REFUSED);
        assertThat(who(inDefault(), ANONYMOUS.inNamespace("shop"))).isEqualTo(REFUSED);
        assertThat(inDefault().showsStatusTo(ANONYMOUS.inNamespace("shop"))).isFalse();

        assertThat(who(inDefault(), showing("shop.secret"))).isEqualTo(REFUSED);
        assertThat(inDefault().logInAtOnce("shop.alice", "x")).isEmpty();
        assertThat(inDefault().logInAtOnce("default", "shop.x")).isEmpty();
        assertThat(inDefault().logInAtOnce("alice", "x")).isEmpty();
        assertThat(inDefault().logInAtOnce("default", "x")).isPresent();
    }

    @Test
    void namespaceCapturesNoUserOfDefault() {
        add(ofDefault, "john.doe", "write");
        String token = add(ofDefault, "shop", "write");
        assertThat(loginAt("john.doe", "shop.x")).isEqualTo("default");
        assertThat(lookup().namespaceOf(certified("john.doe"))).isEqualTo("default");
        assertThat(lookup().namespaceOf(showing(token))).isEqualTo("default");
        assertThat(loginAt("default", token)).isEqualTo("default");
        assertThat(loginAt("john.roe", "x")).isEqualTo("john");
        assertThat(loginAt("gone.alice", "x")).isEqualTo("gone");
        assertThat(loginAt("default", "shop.x")).isEqualTo("shop");

        StoredUser.Builder withPassword = UserEditor.newUser("default");
        withPassword.getSecretsBuilder().addPasswords(Passwords.digest(KvToken.of("any")));
        ofDefault.put(withPassword.build());
        assertThat(loginAt("default", "shop.x")).isEqualTo("default");
        assertThat(loginAt("default", "shop." + TokenText.make("alice"))).isEqualTo("shop");
    }

    @Test
    void userOfTheFileHasItsRoleOnlyInItsNamespace() {
        String token = TokenText.make("alice");
        Users users = UsersText.read(
                UsersText.line(token, Role.ADMIN, Optional.empty()).replace(" token ", " namespace shop token ")
                        + "\nbob admin namespace gone subject CN=bob");
        file = Optional.of(() -> users);

        assertThat(lookup().namespaceOf(showing(token))).isEqualTo("shop");
        assertThat(loginAt("alice", token)).isEqualTo("shop");
        assertThat(who(inShop(), showing(token))).isEqualTo("alice admin");
        assertThat(who(inDefault(), showing(token))).isEqualTo(REFUSED);
        assertThat(who(inDefault(), certified("bob"))).isEqualTo(REFUSED);
        assertThat(who(inShop(), certified("bob"))).isEqualTo(REFUSED);
    }

    private KvCaller addConfinedAdmin() {
        ofDefault.setLoginRequired(true);
        add(ofDefault, "ops", "admin");
        KvCaller cache = showing(add(ofDefault, "cache", "admin"));
        ofDefault.put(ofDefault.user("cache").orElseThrow().toBuilder()
                .setConfined(true)
                .build());
        return cache;
    }

    private UserTable confinedChange(Consumer<UserEditor> edit) {
        UserEditor editor = new UserEditor(ofDefault.table());
        edit.accept(editor);
        return Confinement.apply(ofDefault.table(), editor.table());
    }

    @Test
    void confinedAdminHasDefaultAlone() {
        KvCaller cache = addConfinedAdmin();

        assertThat(who(inDefault(), cache)).isEqualTo("cache admin");
        assertThat(who(inShop(), cache)).isEqualTo(REFUSED);
        assertThat(inDefault()
                        .finding(inDefault().identify(cache))
                        .user()
                        .orElseThrow()
                        .role())
                .isEqualTo(Role.WRITE);
        assertThat(List.of("ops", "cache", "removed"))
                .filteredOn(user -> Confinement.holdsFor(user, ofDefault.table(), inDefault()))
                .containsExactly("cache", "removed");
    }

    @Test
    void confinedAdminGainsNothingByChangingUsers() {
        addConfinedAdmin();
        UserTable changed = confinedChange(users -> {
            add(users, "cache", "admin");
            add(users, "spy", "monitor");
            users.put(UserEditor.newUser("root").addPolicies("root").build());
        });

        assertThat(changed.getUsersList())
                .hasSize(4)
                .filteredOn(Operators::includes)
                .extracting(StoredUser::getName)
                .containsExactly("ops");
        assertThatThrownBy(() -> confinedChange(users -> add(users, "ops", "admin")))
                .hasMessageContaining("change the operator ops");
        assertThatThrownBy(() -> confinedChange(users -> users.setLoginRequired(false)))
                .hasMessageContaining("without a login");
    }

    private void changeAs(String user, Consumer<UserEditor> edit) {
        UserEditor editor = new UserEditor(ofDefault.table());
        edit.accept(editor);
        Confinement.protectNamespaces(user, ofDefault.table(), editor.table(), inDefault());
    }

    @Test
    void onlyAProvedOperatorChangesOperatorsOnceANamespaceRequiresALogin() {
        add(ofDefault, "ops", "admin");
        ofDefault.put(
                UserEditor.newUser("cache").setRole("admin").setConfined(true).build());
        ofDefault.put(
                UserEditor.newUser("door").setRole("admin").setAnyPassword(true).build());
        List<Consumer<UserEditor>> entries = List.of(
                users -> add(users, "guest", "admin"),
                users -> add(users, "guest", "node"),
                users -> add(users, "ops", "admin"),
                users -> add(users, "default", "admin"),
                users ->
                        users.put(UserEditor.newUser("root").addPolicies("root").build()));
        entries.forEach(entry -> changeAs("default", entry));
        anyRequiresLogin = true;

        for (Consumer<UserEditor> entry : entries) {
            for (String unproved : List.of("default", "cache", "door")) {
                assertThatThrownBy(() -> changeAs(unproved, entry))
                        .hasMessageContaining("a namespace requires a login");
            }
            changeAs("ops", entry);
        }
        changeAs("default", users -> add(users, "app", "write"));
        changeAs("default", users -> users.setLoginRequired(true));
    }

    @Test
    void unknownTokensAreRefusedOnceANamespaceRequiresALogin() {
        anyRequiresLogin = true;

        for (CallerLookup open : List.of(inDefault(), inShop())) {
            assertThat(open.logInAtOnce("alice", "x")).isEmpty();
            assertThat(open.logInAtOnce("default", "x")).isPresent();
            assertThat(who(open, showing(TokenText.make("alice")))).isEqualTo(REFUSED);
            assertThat(who(open, ANONYMOUS)).startsWith("default admin");
        }
    }
}
