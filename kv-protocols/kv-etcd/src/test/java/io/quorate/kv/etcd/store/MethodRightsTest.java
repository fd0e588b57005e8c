package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.UserTable;
import io.quorate.kv.etcd.service.EtcdMethod;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries every method of the table with every kind of user. A new method fails without its row. */
@Tag("slow")
class MethodRightsTest {

    private static final List<String> USERS =
            List.of("stranger", "monitor", "b", "reader", "a", "read", "write", "root");

    /** The users that a word in a row stands for. {@code reader} may read the keys of {@code a}. */
    private static final Map<String, String> ALLOWED = Map.of(
            "anyone", "stranger monitor b reader a read write root",
            "known", "monitor b reader a read write root",
            "users-of-keys", "b reader a read write root",
            "writers", "b a write root",
            "readers-of-a", "reader a read write root",
            "writers-of-a", "a write root",
            "read", "read write root",
            "write", "write root",
            "admin", "root");

    private static final String ROWS = """
            Range readers-of-a key:'a/1'
            Range readers-of-a key:'a/' range_end:'a0' serializable:true count_only:true
            Range read key:'a/' range_end:'a1'
            Range read key:'a/' range_end:'\\0'
            Range read key:'health'
            Put writers-of-a key:'a/1'
            Put writers-of-a key:'a/2' lease:1
            DeleteRange writers-of-a key:'a/' range_end:'a0' prev_kv:true
            DeleteRange write key:'a' range_end:'a0'
            Txn users-of-keys
            Txn readers-of-a compare{key:'a/1'} success{request_range{key:'a/1'}}
            Txn read compare{key:'a/1' range_end:'b0'}
            Txn writers-of-a failure{request_txn{failure{request_put{key:'a/1'}}}}
            Txn write success{request_put{key:'a/1'}} failure{request_txn{compare{key:'b/1'}}}
            Txn write success{request_put{key:'b/1'} } success{request_delete_range{key:'a/1'}}
            Compact write revision:1
            Watch readers-of-a create_request{key:'a/' range_end:'a0' start_revision:1}
            Watch read create_request{range_end:'\\0'}
            LeaseGrant writers TTL:60
            LeaseRevoke writers-of-a ID:1
            LeaseKeepAlive writers-of-a ID:1
            LeaseTimeToLive users-of-keys ID:1
            LeaseTimeToLive readers-of-a ID:1 keys:true
            LeaseLeases users-of-keys
            Lock writers-of-a name:'a/lock'
            Unlock writers-of-a key:'a/1'
            Campaign writers-of-a name:'a/election'
            Proclaim writers-of-a leader{name:'b/1' key:'a/1' rev:2}
            Resign writers-of-a leader{name:'b/1' key:'a/1' rev:2}
            Leader readers-of-a name:'a'
            Observe readers-of-a name:'a'
            MemberList anyone
            Status known
            Alarm known
            Alarm read action:DEACTIVATE
            Defragment write
            Hash read
            HashKV read
            Snapshot admin
            Authenticate anyone name:'a'
            AuthStatus anyone
            AuthEnable admin
            AuthDisable admin
            UserAdd admin name:'new' options{no_password:true}
            UserGet admin name:'root'
            UserList admin
            UserDelete admin name:'b'
            UserChangePassword admin name:'missing'
            UserGrantRole admin user:'a' role:'root'
            UserRevokeRole admin name:'a' role:'root'
            RoleAdd admin name:'new'
            RoleGet admin role:'root'
            RoleList admin
            RoleDelete admin role:'root'
            RoleGrantPermission admin name:'root'
            RoleRevokePermission admin role:'root'
            """;

    static Stream<String> rows() {
        return ROWS.lines();
    }

    private static ServedNode start() {
        ServedNode served = new ServedNode();
        Stream.of("monitor", "read", "write").forEach(role -> served.users.put(role, role));
        served.users.put("reader", "", FakeUsers.grant("a/", true, false));
        served.call("root", "LeaseGrant", "ID:1 TTL:600");
        served.call("root", "Put", "key:'a/1' value:'secret' lease:1");
        return served;
    }

    @Test
    void everyMethodHasARowOrIsNotOffered() {
        ServedNode served = start();
        List<String> tried = rows().map(row -> row.split(" ", -1)[0]).toList();
        for (EtcdMethod method : served.services.methods()) {
            String name = method.meter().name();
            if (!tried.contains(name)) {
                assertThat(served.call("root", name, "").error).as(name).startsWith("Quorate does not offer");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void onlyThoseWithTheRightAreServed(String row) {
        String[] parts = (row + " ").split(" ", 3);
        List<String> allowed = List.of(ALLOWED.get(parts[1]).split(" ", -1));
        for (String user : USERS) {
            ServedNode served = start();
            UserTable users = served.users.table;
            StoreCounts before = served.node.store.counts();
            String answer = served.call(user, parts[0], parts[2]).text();
            if (allowed.contains(user)) {
                assertThat(answer)
                        .as(user)
                        .isNotEqualTo("[]")
                        .doesNotContain(ServedNode.DENIED, "invalid auth token", "Exception");
                continue;
            }
            assertThat(answer)
                    .as(user)
                    .contains(user.equals("stranger") ? "invalid auth token" : ServedNode.DENIED)
                    .doesNotContain("secret");
            assertThat(served.node.store.counts().revision()).as(user).isEqualTo(before.revision());
            assertThat(served.node.store.counts().leases()).as(user).isEqualTo(before.leases());
            assertThat(served.users.table).as(user).isEqualTo(users);
            assertThat(served.users.lines).as(user).hasSize(row.contains("health") && !user.equals("stranger") ? 0 : 1);
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void eachCallIsMeteredOnce(String row) {
        String[] parts = (row + " ").split(" ", 3);
        ServedNode served = start();
        long before = served.meter.command(parts[0]).times().count();
        served.call("a", parts[0], parts[2]).listener.onEnd();
        assertThat(served.meter.command(parts[0]).times().count()).isEqualTo(before + 1);
        assertThat(served.meter.commands().stream()
                        .mapToLong(each -> each.times().count())
                        .sum())
                .isEqualTo(3);
    }
}
