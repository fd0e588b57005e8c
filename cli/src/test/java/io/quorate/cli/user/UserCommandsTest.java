package io.quorate.cli.user;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.kv.client.KvAdmin;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UserCommandsTest {

    @TempDir
    private Path directory;

    private TestNodes nodes;

    @BeforeEach
    void start() throws IOException {
        nodes = TestNodes.standaloneForOperators(directory);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Cli run(String line) {
        return Cli.run(
                (line.replace("@", directory + "/") + " --timeout 90 --endpoints " + nodes.address(1)).split(" ", -1));
    }

    private String done(String line) {
        Cli result = run(line);
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out();
    }

    private void refused(String line, int exit, String because) {
        Cli result = run(line);
        assertThat(result.err()).contains(because);
        assertThat(result.exit()).isEqualTo(exit);
    }

    @Test
    void usersSurviveARestartAndLogInByTokenOrPassword() throws IOException {
        refused("user require-login on", 2, "--role admin");
        Files.writeString(directory.resolve("password"), "\uFEFFopen sesame\r\n");
        done("user add ops --role ADMIN --password-file @password");
        done("user add shop --read-write keys:shop/* --save @new/shop.token");
        done("user require-login on");
        nodes.stop(1);
        nodes.start(1);

        refused("kv get shop/a", 1, "quorate user login");
        done("kv put shop/a 1 --token-file @new/shop.token");
        refused("kv put blog/a 1 --token-file @new/shop.token", 1, "may not write 'blog/a'");
        refused("user list --token-file @new/shop.token", 1, "needs the role admin");
        Files.writeString(directory.resolve("password"), "open sesame");
        done("user login ops --password-file @password --save @ops.token");
        assertThat(done("user list --token-file @ops.token").lines())
                .containsExactly(
                        "user ops (1 password)",
                        "  role admin",
                        "user shop (1 token)",
                        "  read and write keys: prefix 'shop/'",
                        "operators, whose roles count in all namespaces: ops",
                        "a login is required");

        done("user token shop --replace --save @second.token --token-file @ops.token");
        refused("kv get shop/a --token-file @new/shop.token", 1, "not known");
        done("kv get shop/a --token-file @second.token");
        done("user change shop --disable --token-file @ops.token");
        refused("kv get shop/a --token-file @second.token", 1, "not known");
        done("user require-login off --token-file @ops.token");
        done("kv get shop/a");
    }

    @Test
    void revokingNeverLeavesTheRightInSilence() {
        done("policy grant prices --read etcd:/prices/");
        done("user add shop --read-write redis:shop: --read keys/f:a --policy prices --role read");
        refused("user revoke shop --read redis:shop:", 2, "through the role read");
        done("user revoke shop --role read");
        refused("user revoke shop --write redis:shop:cart:", 2, "would still allow");
        refused("user revoke shop --read etcd:", 2, "of policy prices");
        refused("user revoke shop --read redis:shpo:", 2, "no grant allows");
        done("user revoke shop --write redis: --read keys:");
        done("policy remove prices");
        assertThat(done("user grant shop --write channels:").lines())
                .containsExactly("user shop (1 token)", "  read redis: prefix 'shop:'", "  write channels: all");
        assertThat(run("user remove shop --json").json()).containsEntry("removed", "shop");
    }

    private void addConfinedRoot() {
        done("user add cache --policy root");
        try (KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            admin.changeUsers(table -> table.toBuilder()
                    .setUsers(0, table.getUsers(0).toBuilder().setConfined(true))
                    .build());
        }
    }

    @Test
    void aLoginIsRequiredOnlyOnceAnOperatorCanWaiveIt() {
        addConfinedRoot();

        refused("user require-login on", 2, "--role admin");
        done("user grant cache --role admin");
        done("user require-login on");
    }

    @Test
    void theLastOperatorStaysUntilThereIsAnother() {
        done("user add ops --role admin --save @ops.token");
        done("user require-login on");
        for (String change : List.of("remove ops", "change ops --disable", "revoke ops --role admin")) {
            refused("user " + change + " --token-file @ops.token", 1, "would leave no operator");
        }
        done("user add next --role admin --token-file @ops.token");
        done("user remove ops --token-file @ops.token");
    }

    @Test
    void aLesserRoleLeavesAnAdminConfined() {
        addConfinedRoot();

        assertThat(done("user grant cache --role read")).contains("confined");
    }

    @Test
    void mistakesChangeNothing() {
        refused("user add shop --read shop:", 2, "does not begin with keys:");
        refused("user add shop --read redis:*:cart", 2, "is a pattern");
        refused("user add shop --policy none --save @token", 2, "unknown policy 'none'");
        refused("user add sh\u00a0op", 2, "is no name");
        refused("user grant shop --read redis:", 2, "stores no user 'shop'");
        assertThat(directory.resolve("token")).doesNotExist();
        assertThat(run("user list --json").json()).containsEntry("users", List.of());
    }
}
