package io.quorate.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BlockingSink;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.users.CallerLookup;
import io.quorate.server.users.UserIndex;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The user {@code shop} may write {@code shop/} and read {@code prices/} in the family {@code f}. */
class DataRulesTest {

    private static final KvToken TOKEN = KvToken.of("shop.secret");

    private final List<Message> served = new ArrayList<>();
    private final StoredUser.Builder shop = UserEditor.newUser("shop");

    @BeforeEach
    void grant() {
        shop.getSecretsBuilder().addTokensBuilder().setDigest(Passwords.digest(TOKEN));
        shop.addGrants(Grants.ofPrefix(Space.KEYS, Bytes.utf8("shop/"))
                        .setColumnFamily("f")
                        .setRead(true)
                        .setWrite(true))
                .addGrants(Grants.ofPrefix(Space.KEYS, Bytes.utf8("prices/")).setRead(true))
                .addGrants(Grants.ofPrefix(Space.KEYS, Bytes.EMPTY)
                        .setColumnFamily("own")
                        .setWrite(true))
                .addGrants(
                        Grants.ofPrefix(Space.REDIS, Bytes.EMPTY).setRead(true).setWrite(true))
                .addGrants(Grants.ofPrefix(Space.PROGRAMS, Bytes.EMPTY).setRead(true));
    }

    private final KvService behind = new KvService() {
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            served.add(request);
            return CompletableFuture.completedFuture(method.reply());
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            served.add(request);
            return KvStream.NOTHING;
        }
    };

    // The cast is safe: the request is built from the method's own.
    @SuppressWarnings("unchecked")
    private <Q extends Message, A extends Message> boolean isServed(KvMethod<Q, A> method, Message request) {
        UserIndex users = new UserIndex(UserTable.newBuilder().addUsers(shop).build());
        CallerLookup callers = new CallerLookup(Optional.empty(), () -> users, Instant::now);
        KvService service = Gates.of(callers, AdminAccess.OPEN, () -> served.add(request))
                .before("grpc", behind, Optional.of(behind))
                .servedTo(KvCaller.ofPeer(null, null).withToken(Optional.of(TOKEN)), method);
        served.clear();
        if (method.isStream()) {
            try (BlockingSink<A> sink = new BlockingSink<>()) {
                service.open(method, (Q) request, sink);
            }
        } else {
            service.call(method, (Q) request);
        }
        return !served.isEmpty();
    }

    private boolean isServed(String name, String text) throws TextFormat.ParseException {
        KvMethod<?, ?> method = KvMethod.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        Message.Builder request = method.request().toBuilder();
        TextFormat.merge(text.replace("@", "column_family: 'f' "), request);
        return isServed(method, request.build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    false | Status | digest: true
                    true  | Get | @key: 'prices/a'
                    false | Get | @key: 'blog/a'
                    false | Get | column_family: 'g' key: 'shop/a'
                    false | Get | column_family: 'own' key: 'a'
                    true  | Range | @begin: 'shop/' end: 'shop0'
                    false | Range | @begin: 'shop/' end: 'shop00'
                    false | Range | @begin: 'prices/' end: 'shop0'
                    false | RangeStream | @begin: 'shop/'
                    true  | Watch | @prefix: 'shop/a'
                    false | Watch | @prefix: 'shop'
                    true  | Write | put { @key: 'shop/a' }
                    false | Write | put { @key: 'prices/a' }
                    false | Write | delete { @key: 'prices/a' }
                    true  | Write | expiring_put { @key: 'shop/a' }
                    false | Write | expiring_put { @key: 'prices/a' }
                    true  | Write | create_column_family { name: 'own' }
                    false | Write | create_column_family { name: 'f' }
                    false | Write | drop_column_family { name: 'own' }
                    true  | Write | commit { reads { @begin: 'prices/' end: 'prices0' } mutations { @key: 'shop/a' } }
                    false | Write | commit { reads { @begin: 'blog/' end: 'blog0' } }
                    false | Write | commit { write_conflicts { @begin: 'prices/' end: 'prices0' } }
                    false | Write | commit { mutations { @key: 'shop/a' } mutations { @key: 'blog/a' } }
                    true  | Write | commit { mutations { kind: DELETE_RANGE @key: 'shop/' end: 'shop0' } }
                    false | Write | commit { mutations { kind: DELETE_RANGE @key: 'shop/' } }
                    false | Write | commit { mutations { kind: DELETE_RANGE column_family: 'own' } }
                    true  | Write | commit { mutations { kind: PUT_STAMPED_KEY @key: 'shop/0123456789' } }
                    false | Write | commit { mutations { kind: PUT_STAMPED_KEY @key: 'shop/012345678' } }
                    true  | Write | program_call { program: 'ttl' arguments: ['put', 'f', 'shop/a', '', '1'] }
                    false | Write | program_call { program: 'ttl' arguments: ['put', 'f', 'prices/a', '', '1'] }
                    false | Write | program_call { program: 'ttl' arguments: ['left', 'own', 'a'] }
                    true  | Query | program_call { program: 'ttl' arguments: ['left', 'f', 'prices/a'] }
                    false | Query | program_call { program: 'ttl' arguments: ['list', 'f', 'shop/'] }
                    true  | Query | program_call { program: 'counter' }
                    false | Write | program_call { program: 'counter' }
                    false | Query | program_call { program: 'resp' }
                    false | Query | program_call { program: 'etcd' }
                    false | Query | program_call { program: 'quorate-users' }
                    """)
    void grantsDecide(boolean isAllowed, String method, String request) throws TextFormat.ParseException {
        assertThat(isServed(method, request)).isEqualTo(isAllowed);
    }

    @Test
    void destroyingNeedsItsRightAndAllKeys() throws TextFormat.ParseException {
        shop.setMayDestroy(true);
        assertThat(isServed("Write", "drop_column_family { name: 'own' }")).isTrue();
        assertThat(isServed("Write", "drop_column_family { name: 'f' }")).isFalse();
    }

    @Test
    void noRoleOpensTheProgramsThatWouldBypassRights() throws TextFormat.ParseException {
        shop.setRole("admin");
        assertThat(isServed("Write", "program_call { program: 'resp' }")).isTrue();
        assertThat(isServed("Query", "program_call { program: 'quorate-users' }"))
                .isFalse();
        shop.getRedisLimitsBuilder().addCommands("-@all");
        assertThat(isServed("Write", "program_call { program: 'resp' }")).isFalse();
    }

    @Test
    void userWithoutGrantsGetsOnlyTheStatusFromEveryMethodAndWrite() {
        shop.clearGrants().setMayDestroy(true);
        List<String> allowed = new ArrayList<>();
        Stream.concat(KvMethod.all().stream(), KvMethod.administration().stream())
                .filter(method -> isServed(method, method.request()))
                .forEach(method -> allowed.add(method.name()));
        for (FieldDescriptor operation :
                WriteRequest.getDescriptor().getOneofs().get(0).getFields()) {
            WriteRequest.Builder write = WriteRequest.newBuilder();
            if (isServed(
                    KvMethod.WRITE,
                    write.setField(operation, write.getField(operation)).build())) {
                allowed.add(operation.getName());
            }
        }
        assertThat(allowed)
                .filteredOn(name -> KvMethod.administration().stream()
                        .noneMatch(method -> method.name().equals(name) && method.needs() == Role.MONITOR))
                .containsExactlyInAnyOrder("Status", "Statistics", "ClusterHealth", "Ping", "Top", "dry_run");
    }

    @Test
    void sessionsOfOthersCannotBeNamed() throws TextFormat.ParseException {
        SessionSeal seal =
                new SessionSeal(Bytes.wrap(shop.getSecrets().getSalt().toByteArray()));
        for (long session = 1; session < 50; session++) {
            isServed(
                    "Write",
                    "end_session { session: %d } session { session: %d }".formatted(session, seal.seal(session)));
            WriteRequest passed = (WriteRequest) served.get(0);
            assertThat(passed.getSession().getSession()).isEqualTo(session);
            assertThat(passed.getEndSession().getSession()).isGreaterThan(1_000);
            assertThat(seal.seal(session)).isPositive();
        }
    }
}
