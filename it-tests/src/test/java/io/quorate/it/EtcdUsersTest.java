package io.quorate.it;

import static io.quorate.it.EtcdClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.v3.AuthDisableRequest;
import io.quorate.kv.etcd.v3.AuthEnableRequest;
import io.quorate.kv.etcd.v3.AuthRoleAddRequest;
import io.quorate.kv.etcd.v3.AuthRoleGetRequest;
import io.quorate.kv.etcd.v3.AuthRoleGetResponse;
import io.quorate.kv.etcd.v3.AuthRoleGrantPermissionRequest;
import io.quorate.kv.etcd.v3.AuthUserAddRequest;
import io.quorate.kv.etcd.v3.AuthUserDeleteRequest;
import io.quorate.kv.etcd.v3.AuthUserGetRequest;
import io.quorate.kv.etcd.v3.AuthUserGetResponse;
import io.quorate.kv.etcd.v3.AuthUserGrantRoleRequest;
import io.quorate.kv.etcd.v3.AuthUserRevokeRoleRequest;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.etcd.v3.AuthenticateResponse;
import io.quorate.kv.etcd.v3.NotOffered;
import io.quorate.kv.etcd.v3.Permission;
import io.quorate.kv.etcd.v3.UserAddOptions;
import io.quorate.kv.etcd.v3.WatchResponse;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users that etcd's own calls have made, in a cluster. */
@Tag("slow")
class EtcdUsersTest {

    private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";

    @TempDir
    private Path directory;

    private static void auth(EtcdClient client, String method, Message.Builder request) {
        client.call("Auth/" + method, request, NotOffered.getDefaultInstance());
    }

    private static void addUser(EtcdClient client, String name, String password) {
        auth(
                client,
                "UserAdd",
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(password.isEmpty())));
        auth(client, "RoleAdd", AuthRoleAddRequest.newBuilder().setName(name));
        auth(
                client,
                "UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
    }

    private static void grantKey(EtcdClient client, String role, String key) {
        auth(
                client,
                "RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(role)
                        .setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.READWRITE)
                                .setKey(bytes(key))));
    }

    private static String logIn(EtcdClient client, String name, String password) {
        return client.call(
                        "Auth/Authenticate",
                        AuthenticateRequest.newBuilder().setName(name).setPassword(password),
                        AuthenticateResponse.getDefaultInstance())
                .getToken();
    }

    @Test
    void rightsHoldAtEveryNodeAndOnOpenWatches() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 3)) {
            cluster.sortLeaderLast();
            EtcdClient open = cluster.client(0);
            assertThatThrownBy(() -> auth(open, "AuthEnable", AuthEnableRequest.newBuilder()))
                    .hasMessage("FAILED_PRECONDITION: etcdserver: root user does not exist");
            addUser(open, "root", "one");
            addUser(open, "app", "two");
            grantKey(open, "app", "a");
            auth(open, "AuthEnable", AuthEnableRequest.newBuilder());
            assertThatThrownBy(() -> cluster.client(1).put("a", "1")).hasMessageContaining("user name is empty");

            EtcdClient root = open.with("token", logIn(open, "root", "one"));
            EtcdClient app = cluster.client(1).with("token", logIn(open, "app", "two"));
            app.put("a", "1", app.grant());
            long foreign = root.grant();
            root.put("b", "1", foreign);
            assertThatThrownBy(() -> app.put("b", "2")).hasMessage(DENIED);
            assertThatThrownBy(() -> app.revoke(foreign)).hasMessage(DENIED);

            EtcdClient.Replies<WatchResponse> watch = app.watch("a", 0);
            watch.next();
            auth(
                    root,
                    "UserRevokeRole",
                    AuthUserRevokeRoleRequest.newBuilder().setName("app").setRole("app"));
            root.put("a", "secret");
            assertThat(watch.next().getCancelReason()).endsWith("permission denied");

            assertThatThrownBy(() -> auth(
                            root,
                            "UserDelete",
                            AuthUserDeleteRequest.newBuilder().setName("root")))
                    .hasMessageEndingWith("invalid auth management");
            auth(root, "AuthDisable", AuthDisableRequest.newBuilder());
            cluster.client(2).put("b", "3");
        }
    }

    @Test
    void migrationBringsUsersAndRolesAlong() throws IOException {
        try (EtcdCluster source = new EtcdCluster(directory.resolve("source"), "raft", 1);
                EtcdCluster target = new EtcdCluster(directory.resolve("target"), "raft", 1, "server.admin=local")) {
            EtcdClient old = source.client(0);
            old.put("a", "1");
            addUser(old, "app", "");
            grantKey(old, "app", "a");
            Quorate.Result result = Quorate.runHere(
                    "migrate",
                    "etcd",
                    "--endpoints",
                    target.node(0).clientAddress(),
                    "--timeout",
                    "60",
                    "--from",
                    source.address(0));
            assertThat(result.out()).contains("copied users: app", "etcdctl user passwd", "etcdctl auth enable");
            assertThat(target.client(0)
                            .call(
                                    "Auth/RoleGet",
                                    AuthRoleGetRequest.newBuilder().setRole("app"),
                                    AuthRoleGetResponse.getDefaultInstance())
                            .getPermList())
                    .containsExactly(Permission.newBuilder()
                            .setPermType(Permission.Type.READWRITE)
                            .setKey(bytes("a"))
                            .build());
            assertThat(target.client(0)
                            .call(
                                    "Auth/UserGet",
                                    AuthUserGetRequest.newBuilder().setName("app"),
                                    AuthUserGetResponse.getDefaultInstance())
                            .getRolesList())
                    .containsExactly("app");
        }
    }
}
