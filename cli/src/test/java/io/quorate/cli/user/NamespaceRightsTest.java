package io.quorate.cli.user;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who may do what where, in a cluster that requires a login. Node 1 relays the calls of shop. */
@Timeout(240)
@Tag("slow")
class NamespaceRightsTest {

    @TempDir
    private static Path directory;

    private static TestNodes nodes;

    @BeforeAll
    static void start() throws IOException {
        nodes = TestNodes.replicated(directory, 3, "server.admin=local");
        TestNamespaces namespaces = new TestNamespaces(nodes);
        namespaces.create("shop", "raft", 2);
        namespaces.create("blog", "raft", 1);
        done("user add ops --role admin --save @ops");
        done("user add app --role write --save @app");
        done("user add watcher --role monitor --save @watcher");
        done("user require-login on");
        done("user add boss --role admin --save @boss --namespace shop --token-file @ops");
        done("user add alice --role write --save @alice --token-file @boss");
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static Cli run(String line) {
        String endpoint = nodes.address(1, line.contains("--protocol thrift") ? "thrift" : "grpc");
        return Cli.run((line.replace("@", directory + "/") + " --timeout 90 --endpoints " + endpoint).split(" ", -1));
    }

    private static String done(String line) {
        Cli result = run(line);
        assertThat(result.exit()).as("%s: %s", line, result.err()).isZero();
        return result.out();
    }

    private static String refusal(String line) {
        Cli result = run(line);
        assertThat(result.exit()).as(line).isNotZero();
        return result.err();
    }

    @Test
    void tokenOrNameChoosesTheNamespace() throws IOException {
        assertThat(Files.readString(directory.resolve("alice"))).startsWith("shop.alice.");
        done("kv put key of-shop --token-file @alice");
        done("kv put key of-default --token-file @app");
        done("kv put key of-blog --token-file @ops --namespace blog --protocol thrift");
        for (String protocol : List.of("grpc", "thrift")) {
            String get = "kv get key --protocol " + protocol + " --token-file ";
            assertThat(done(get + "@alice")).contains("of-shop");
            assertThat(done(get + "@ops")).contains("of-default");
            assertThat(done(get + "@ops --namespace shop")).contains("of-shop");
            assertThat(done(get + "@ops --namespace blog")).contains("of-blog");
        }
    }

    @Test
    void strangersCannotTellWhichNamespacesExist() {
        for (String caller : List.of("", " --token-file @app")) {
            for (String command : List.of("kv put a b", "kv stats")) {
                String unknown = refusal(command + " --namespace nosuch" + caller);
                assertThat(refusal(command + " --namespace shop" + caller)).isEqualTo(unknown);
                assertThat(refusal(command + " --namespace blog" + caller)).isEqualTo(unknown);
            }
        }
        assertThat(refusal("kv put a b --namespace nosuch --token-file @ops")).contains("no such namespace");
    }

    @Test
    void adminOfATenantHasNoPowerBeyondIt() {
        assertThat(done("user list --token-file @boss")).contains("alice").doesNotContain("ops");
        assertThat(refusal("kv get key --namespace blog --token-file @boss")).contains("not known");
        assertThat(refusal("user list --namespace default --token-file @boss")).contains("not known");
        assertThat(refusal("cluster members --token-file @boss")).contains("operators");
        done("cluster members --namespace shop --token-file @ops");
    }

    @Test
    void monitorSeesTheStatusAndNoKey() {
        done("kv stats --namespace shop --token-file @watcher");
        assertThat(refusal("kv get key --namespace shop --token-file @watcher")).contains("needs the role read");
    }

    @Test
    void nobodyCallsTheCatalog() {
        for (String where : List.of("", " --namespace shop")) {
            assertThat(refusal("kv call quorate-namespaces --token-file @ops" + where))
                    .contains("may not call");
            assertThat(refusal("kv call quorate-namespaces --read-only --token-file @ops" + where))
                    .contains("may not call");
        }
    }

    @Test
    void commandsOfTheWholeClusterRefuseANamespace() {
        assertThat(refusal("cluster demote 3 --namespace shop --token-file @ops"))
                .contains("not for one namespace");
        assertThat(refusal("kv get key --namespace Shop")).contains("lower case");
    }
}
