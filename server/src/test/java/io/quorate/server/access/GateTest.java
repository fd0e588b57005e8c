package io.quorate.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.Users;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.v1.TopRequest;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import io.quorate.server.users.CallerLookup;
import io.quorate.server.users.CurrentUsers;
import io.quorate.server.users.UserIndex;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GateTest {

    private static final Instant NOW = Instant.parse("2027-01-31T12:00:00Z");

    /** Keeps the sink of a stream. */
    private static final class Behind implements KvService {
        private final List<String> cancelled = new ArrayList<>();
        private @Nullable KvSink<WatchReply> sink;

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            return CompletableFuture.completedFuture(method.reply());
        }

        // The only stream that is opened here.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, KvSink<A> opened) {
            sink = (KvSink<WatchReply>) opened;
            return new KvStream() {
                @Override
                public void wake() {}

                @Override
                public void cancel() {
                    cancelled.add(method.name());
                }
            };
        }
    }

    /** Records the events of a stream. */
    private static final class Notes implements KvSink<WatchReply> {
        private final List<String> received = new ArrayList<>();

        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public void send(WatchReply reply) {
            received.add("reply");
        }

        @Override
        public void end() {
            received.add("end");
        }

        @Override
        public void fail(KvFailure failure) {
            received.add(failure.detail().getCode());
        }
    }

    private final Behind behind = new Behind();

    private KvService served(AdminAccess access, Optional<InetAddress> address) {
        return Gates.of(Optional.empty(), access, () -> NOW)
                .before("grpc", behind, Optional.of(behind))
                .servedTo(new KvCaller(address, Optional.empty(), Optional.empty(), false), KvMethod.MEMBERS);
    }

    private KvService served(AdminAccess access, String address) throws UnknownHostException {
        return served(access, Optional.of(InetAddress.getByName(address)));
    }

    private static void admitted(KvService service) {
        assertThat(service.call(KvMethod.MEMBERS, MembersRequest.getDefaultInstance()))
                .isCompletedWithValue(KvMethod.MEMBERS.reply());
    }

    private static void refused(KvService service, String code, String because) {
        KvFailure refusal = service.call(KvMethod.MEMBERS, MembersRequest.getDefaultInstance())
                .handle((reply, failure) -> KvFailure.of(Objects.requireNonNull(failure)))
                .toCompletableFuture()
                .join();
        assertThat(refusal.detail().getCode()).isEqualTo(code);
        assertThat(refusal.getMessage()).contains(because);
    }

    @Test
    void onlyThisMachineIsLocal() throws UnknownHostException {
        for (String local : new String[] {"127.0.0.1", "127.3.2.1", "::1", "::ffff:127.0.0.1"}) {
            admitted(served(AdminAccess.LOCAL, local));
        }
        for (String remote : new String[] {"10.0.0.1", "0.0.0.0", "fe80::1"}) {
            refused(served(AdminAccess.LOCAL, remote), "ADMIN_CLOSED", "own machine alone");
        }
        refused(served(AdminAccess.LOCAL, Optional.empty()), "ADMIN_CLOSED", "own machine");
    }

    @Test
    void aClosedGateIsClosedToEveryoneAndAnOpenOneToNobody() throws UnknownHostException {
        refused(served(AdminAccess.CLOSED, "127.0.0.1"), "ADMIN_CLOSED", "server.admin = \"local\"");
        admitted(served(AdminAccess.OPEN, "10.0.0.1"));
    }

    @Test
    void adminNeedsTheRightAddressToo() throws UnknownHostException {
        KvToken admin = KvToken.of(TokenText.make("a"));
        KvToken writer = KvToken.of(TokenText.make("w"));
        Users users = UsersText.read(UsersText.line(admin.secret(), Role.ADMIN, Optional.empty())
                + "\n"
                + UsersText.line(writer.secret(), Role.WRITE, Optional.empty()));
        for (AdminAccess access : AdminAccess.values()) {
            Gate gate = Gates.of(Optional.of(() -> users), access, () -> NOW);
            KvService remote = served(gate, "10.0.0.1", admin);
            if (access == AdminAccess.OPEN) {
                admitted(remote);
            } else {
                refused(remote, "ADMIN_CLOSED", "administration is");
            }
            refused(served(gate, "127.0.0.1", writer), "PERMISSION_DENIED", "w has write");
        }
    }

    private KvService served(Gate gate, String address, KvToken token) throws UnknownHostException {
        return gate.before("grpc", behind, Optional.of(behind))
                .servedTo(
                        new KvCaller(
                                Optional.of(InetAddress.getByName(address)),
                                Optional.empty(),
                                Optional.of(token),
                                false),
                        KvMethod.MEMBERS);
    }

    @Test
    void aStreamEndsWhenItsCallerMayReadNoMore() {
        KvToken token = KvToken.of(TokenText.make("r"));
        Users[] users = {UsersText.read(UsersText.line(token.secret(), Role.READ, Optional.of(NOW.plusSeconds(9))))};
        Instant[] now = {NOW};
        Gate gate = Gates.of(Optional.of(() -> users[0]), AdminAccess.CLOSED, () -> now[0]);
        KvCaller caller = new KvCaller(Optional.empty(), Optional.empty(), Optional.of(token), false);

        Notes expired = watch(gate, caller);
        behind().send(WatchReply.getDefaultInstance());
        now[0] = NOW.plusSeconds(10);
        behind().send(WatchReply.getDefaultInstance());
        behind().send(WatchReply.getDefaultInstance());
        behind().end();
        assertThat(expired.received).containsExactly("reply", "UNAUTHENTICATED");
        assertThat(behind().hasRoom()).isFalse();

        now[0] = NOW;
        Notes removed = watch(gate, caller);
        behind().send(WatchReply.getDefaultInstance());
        users[0] = UsersText.read("");
        behind().send(WatchReply.getDefaultInstance());
        assertThat(removed.received).containsExactly("reply", "UNAUTHENTICATED");
        assertThat(behind.cancelled).containsExactly("Watch", "Watch");
    }

    @Test
    void noChangeGetsThroughIfTheUsersCannotBeRead() {
        CurrentUsers unknown = new CurrentUsers() {
            @Override
            public boolean isCurrent() {
                return false;
            }

            @Override
            public CompletionStage<Void> confirmOnce() {
                return CompletableFuture.failedFuture(KvFailure.answer("NO_QUORUM", "", false));
            }

            @Override
            public CompletionStage<Void> tryToConfirm() {
                return CompletableFuture.completedFuture(null);
            }
        };
        KvAdmission admission = Gates.of(
                        new CallerLookup(Optional.empty(), () -> UserIndex.EMPTY, () -> NOW),
                        unknown,
                        AdminAccess.OPEN,
                        () -> {})
                .before("grpc", behind, Optional.of(behind));
        for (KvMethod<?, ?> method : List.of(
                KvMethod.WRITE,
                KvMethod.GET,
                KvMethod.CHANGE_MEMBERS,
                KvMethod.CHANGE_ENGINE,
                KvMethod.TRANSFER_LEADERSHIP,
                KvMethod.SET_USERS)) {
            assertThat(call(admission, method)).as("%s", method).isCompletedExceptionally();
        }
        assertThat(call(admission, KvMethod.FOUND)).isCompleted();
    }

    private static <Q extends Message> CompletionStage<?> call(KvAdmission admission, KvMethod<Q, ?> method) {
        return admission.servedTo(KvCaller.ofPeer(null, null), method).call(method, method.request());
    }

    @Test
    void callsWaitUntilTheUsersAreCurrent() {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        CurrentUsers current = new CurrentUsers() {
            @Override
            public boolean isCurrent() {
                return confirmed.isDone();
            }

            @Override
            public CompletionStage<Void> confirmOnce() {
                return confirmed;
            }

            @Override
            public CompletionStage<Void> tryToConfirm() {
                return confirmed;
            }
        };
        UserIndex[] users = {UserIndex.EMPTY};
        Gate gate = Gates.of(
                new CallerLookup(Optional.empty(), () -> users[0], () -> NOW), current, AdminAccess.OPEN, () -> {});
        KvCaller nobody = KvCaller.ofPeer(null, null);
        KvService service = gate.before("grpc", behind, Optional.empty()).servedTo(nobody, KvMethod.WRITE);
        CompletionStage<?> write = service.call(KvMethod.WRITE, KvMethod.WRITE.request());
        Notes watch = watch(gate, nobody);
        assertThat(service.call(KvMethod.STATUS, KvMethod.STATUS.request())).isCompleted();
        assertThat(write).isNotDone();
        assertThat(service.call(KvMethod.TOP, KvMethod.TOP.request())).isCompleted();
        assertThat(service.call(
                        KvMethod.TOP, TopRequest.newBuilder().setWithKeys(true).build()))
                .isNotDone();

        assertThat(service.call(KvMethod.LIST_NAMESPACES, KvMethod.LIST_NAMESPACES.request()))
                .isNotDone();

        users[0] = new UserIndex(UserTable.newBuilder().setLoginRequired(true).build());
        confirmed.complete(null);
        assertThat(write).isCompletedExceptionally();
        assertThat(watch.received).containsExactly("UNAUTHENTICATED");
    }

    private Notes watch(Gate gate, KvCaller caller) {
        Notes notes = new Notes();
        gate.before("grpc", behind, Optional.empty())
                .servedTo(caller, KvMethod.WATCH)
                .open(KvMethod.WATCH, WatchRequest.getDefaultInstance(), notes);
        return notes;
    }

    private KvSink<WatchReply> behind() {
        return Objects.requireNonNull(behind.sink);
    }
}
