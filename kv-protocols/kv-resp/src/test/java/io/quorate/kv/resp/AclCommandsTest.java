package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.Policy;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Operators;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.wire.Text;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AclCommandsTest extends WithUsers {

    private static final Grant OF_ETCD =
            Grants.ofPrefix(Space.ETCD, Text.bytes("/app/")).setWrite(true).build();

    private String line(String name) {
        return admin.ask("acl list")
                .replaceAll(".* (user " + name + " [^$]*).*", "$1")
                .strip();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "'';off resetchannels -@all",
                "on ~a:* %R~b %W~b %w~c &d* +@all -flushall;on ~a:* ~b %W~c resetchannels &d* +@all -flushall",
                "nopass ~a\\*b* +get -get +config|get db=1,0;off nopass ~a\\*b* resetchannels db=0,1 -@all -get +config|get",
                "on ~a allkeys allchannels allcommands;on ~* &* +@all",
                "on ~* &* +@all reset;off resetchannels -@all"
            })
    void listsWhatWasSet(String rules, String listed) {
        setUser("u", rules);
        assertThat(line("u")).isEqualTo("user u " + listed);

        setUser("v", listed);
        assertThat(line("v")).isEqualTo("user v " + listed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~*:cart",
                "~a?",
                "~[ab]*",
                "&a*b",
                "'(~a +get)'",
                "+select|0",
                "+nothing",
                "+@nothing",
                "+",
                "db=16",
                "%~a",
                "hunter2",
                "#hunter2",
                "'~* ~a'",
                "~* ~a"
            })
    void aRuleThatCannotBeExpressedChangesNothing(String rule) {
        assertThat(admin.ask("acl setuser u on " + rule))
                .startsWith("-ERR Error in ACL SETUSER modifier")
                .doesNotContain("hunter2");
        assertThat(node.users().getUsersList()).isEmpty();
    }

    @Test
    void passwordsAreStoredAsSlowHashesAndShownNowhere() {
        Peer monitor = frontEnd.connect();
        monitor.ask("monitor");
        admin.ask("config set slowlog-log-slower-than 0");
        setUser("u", "on >hunter2 +@all");
        Peer user = frontEnd.connect();

        assertThat(user.ask("hello 3 auth u hunter2 setname n", "acl whoami")).endsWith("$1 u");
        String errors = user.ask("auth nobody hunter2", "auth a b hunter2", "hello 3 auth u x hunter2", "acl whoami");
        assertThat(errors).startsWith("-WRONGPASS").endsWith("$1 u");
        admin.ask("auht hunter2", "acl setuser u hunter2", "config set requirepass hunter2");
        String hash = line("u").replaceAll(".*#(\\w+).*", "$1");
        assertThat(hash)
                .hasSize(64)
                .isNotEqualTo(Passwords.sha256(Text.bytes("hunter2")).toHex());
        assertThat(errors + monitor.replies() + admin.ask("slowlog get -1", "acl log", "info all") + node.audited)
                .contains("(redacted)")
                .doesNotContain("hunter2");
        setUser("u", "!" + hash);
        assertThat(node.user("u").getSecrets().getPasswordsList()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resetkeys ~app:*", "resetchannels", "db=0", "-@admin", "-acl|setuser", "resetkeys %R~*"})
    void onlyAUserWithEverythingIsAnAdministrator(String narrowing) {
        Peer user = newUser("u", "~* &* +@all -keys");
        assertThat(user.ask("acl setuser v")).isEqualTo("+OK");

        setUser("u", narrowing);
        assertThat(node.user("u").getRole()).isEmpty();
        assertThat(user.ask("acl setuser u allkeys")).startsWith("-NOPERM");
    }

    @Test
    void aRuleWidensOnlyWhatItNames() {
        node.edit(users -> {
            users.put(UserEditor.newUser("writer").setRole("write").build());
            users.put(UserEditor.newUser("tenant").addGrants(OF_ETCD).build());
        });
        setUser("writer", "-keys");
        setUser("tenant", "~* &*");

        assertThat(node.user("writer").getRole()).isEqualTo("write");
        assertThat(node.user("tenant").getRole()).isEmpty();
        assertThat(logIn("tenant").ask("set a 1", "flushall")).startsWith("+OK -NOPERM");
        setUser("tenant", "reset ~* +@all");
        assertThat(node.user("tenant").getGrantsList()).contains(OF_ETCD);
        assertThat(node.user("tenant").getMayDestroy()).isFalse();
    }

    @Test
    void flushingScriptsIsNoRightToDestroy() {
        Peer user = newUser("careful", "~* +@all -@dangerous");

        assertThat(node.user("careful").getMayDestroy()).isFalse();
        assertThat(user.ask("script flush", "flushdb")).startsWith("+OK -NOPERM");
        assertThat(newUser("narrow", "~a* +@all").ask("script flush")).startsWith("-NOPERM");
    }

    @Test
    void rightsFromARoleOrAPolicyAreShownAndCannotBeReset() {
        Grant range = Grants.ofRange(Space.REDIS, Text.bytes("a"), Optional.of(Text.bytes("c")))
                .setRead(true)
                .build();
        node.edit(users -> {
            users.put(Policy.newBuilder().setName("p").addGrants(range).build());
            users.put(UserEditor.newUser("u").addPolicies("p").build());
            users.put(UserEditor.newUser("v").setRole("read").build());
        });

        assertThat(line("u")).contains("%R~[a..c)");
        assertThat(line("v")).contains("%R~* ");
        assertThat(admin.ask("acl setuser u resetkeys")).contains("quorate user");
        assertThat(admin.ask("acl setuser v reset")).contains("quorate user");
    }

    @Test
    void theDefaultUserCanBeNarrowedAndTurnedOff() {
        assertThat(line("default")).isEqualTo("user default on nopass ~* &* +@all");
        Peer operator = newUser("operator", "~* &* +@all");
        setUser("default", "-flushall");
        assertThat(admin.ask("flushall", "acl deluser default"))
                .matches("-NOPERM.* -ERR The 'default' user cannot be removed");

        assertThat(operator.ask("acl setuser default off")).isEqualTo("+OK");
        assertThat(admin.ask("get a")).startsWith("-NOAUTH");
    }

    @Test
    void theLogAndADryRunNameWhatIsRefused() {
        newUser("u", "~a +get +eval").ask("get b", inScript("del a"));

        assertThat(admin.ask("acl log"))
                .containsSubsequence(
                        "reason $7 command $7 context $3 lua $6 object $3 del $8 username $1 u",
                        "reason $3 key $7 context $8 toplevel $6 object $1 b");
        assertThat(admin.ask("acl log reset", "acl log", "acl dryrun u get a", "acl dryrun u get b"))
                .isEqualTo("+OK *0 +OK $50 This user has no permissions to access the 'b' key");
    }

    private boolean operatesAfter(String name, String rules) {
        setUser(name, rules);
        return Operators.includes(node.user(name));
    }

    @Test
    void onlyUnrestrictedRulesMakeAnOperator() {
        assertThat(operatesAfter("cache", "on ~* &* +@all -flushall")).isFalse();
        assertThat(node.user("cache").getRole()).isEqualTo("admin");
        assertThat(operatesAfter("cache", "-keys")).isFalse();
        assertThat(operatesAfter("cache", "+keys +flushall")).isTrue();
        assertThat(operatesAfter("cache", "-flushall")).isFalse();
        assertThat(operatesAfter("default", "-flushall")).as("the last one").isTrue();

        node.edit(users ->
                users.put(node.user("cache").toBuilder().clearConfined().build()));
        assertThat(operatesAfter("cache", "-keys")).as("as 0.4.0 has stored it").isTrue();
    }

    @Test
    void uncheckedLoginIsRetriableAndEndsItsPipeline() {
        Peer other = newUser("other", "~* +@all");

        assertThat(other.ask("auth crowded x", "set stray 1")).isEqualTo("-LOADING too many logins");
        assertThat(admin.ask("exists stray")).isEqualTo(":0");
    }
}
