package io.quorate.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.Users;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndContext.ClientCertificates;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.server.users.CallerLookup;
import io.quorate.server.users.UserIndex;
import io.quorate.testkit.net.CertificateAuthority;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every call over every protocol, with every role: it is answered, or refused with the right code. */
@Tag("slow")
class AccessTableTest {

    private static final String DONE = "done";

    /** The expected role of each call, written out so that a change by mistake is noticed. */
    private static final Map<String, Role> TABLE = Map.ofEntries(
            Map.entry("Write", Role.WRITE),
            Map.entry("ReadVersion", Role.READ),
            Map.entry("Get", Role.READ),
            Map.entry("Query", Role.READ),
            Map.entry("Range", Role.READ),
            Map.entry("RangeStream", Role.READ),
            Map.entry("ListColumnFamilies", Role.READ),
            Map.entry("Watch", Role.READ),
            Map.entry("Status", Role.MONITOR),
            Map.entry("Statistics", Role.MONITOR),
            Map.entry("ClusterHealth", Role.MONITOR),
            Map.entry("Ping", Role.MONITOR),
            Map.entry("Top", Role.MONITOR),
            Map.entry("SetFault", Role.ADMIN),
            Map.entry("State", Role.NODE),
            Map.entry("Members", Role.ADMIN),
            Map.entry("ChangeMembers", Role.ADMIN),
            Map.entry("TransferLeadership", Role.ADMIN),
            Map.entry("ChangeEngine", Role.ADMIN),
            Map.entry("TakeSnapshot", Role.ADMIN),
            Map.entry("Backup", Role.ADMIN),
            Map.entry("Found", Role.ADMIN),
            Map.entry("RejectCommand", Role.ADMIN),
            Map.entry("GetUsers", Role.ADMIN),
            Map.entry("SetUsers", Role.ADMIN),
            Map.entry("ListNamespaces", Role.MONITOR),
            Map.entry("CreateNamespace", Role.ADMIN),
            Map.entry("UpdateNamespace", Role.ADMIN),
            Map.entry("DeleteNamespace", Role.ADMIN),
            Map.entry("PlanMoves", Role.ADMIN),
            Map.entry("StartMoves", Role.ADMIN),
            Map.entry("UploadBackup", Role.ADMIN),
            Map.entry("Login", Role.MONITOR));

    /** Answers every call, and counts them. */
    private static final class Everything implements KvService {
        private final AtomicInteger asked = new AtomicInteger();

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            asked.incrementAndGet();
            return CompletableFuture.completedFuture(method.reply());
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            asked.incrementAndGet();
            sink.end();
            return new KvStream() {
                @Override
                public void wake() {}

                @Override
                public void cancel() {}
            };
        }
    }

    /** How a stream ended. */
    private static final class Ending<A> implements KvSink<A> {
        private final CompletableFuture<String> how = new CompletableFuture<>();

        @Override
        public boolean hasRoom() {
            return true;
        }

        /** Over Thrift a stream goes on for as long as its replies are asked for. */
        @Override
        public void send(A reply) {
            how.complete(DONE);
        }

        @Override
        public void end() {
            how.complete(DONE);
        }

        @Override
        public void fail(KvFailure failure) {
            how.complete(failure.detail().getCode());
        }
    }

    @TempDir
    private Path directory;

    private final Everything service = new Everything();
    private final Map<Role, KvToken> tokens = new EnumMap<>(Role.class);
    private final KvToken expired = KvToken.of(TokenText.make("expired"));
    private final StringBuilder users = new StringBuilder();

    @BeforeEach
    void makeUsers() {
        for (Role role : Role.values()) {
            KvToken token = KvToken.of(TokenText.make(role.word()));
            tokens.put(role, token);
            users.append(UsersText.line(token.secret(), role, Optional.empty())).append('\n');
            users.append(role.word() + "-c " + role.word() + " uri quorate://t/" + role + "\n");
        }
        users.append(UsersText.line(expired.secret(), Role.ADMIN, Optional.of(Instant.EPOCH)));
    }

    private static List<KvMethod<?, ?>> methods(String protocol) {
        List<KvMethod<?, ?>> methods = new ArrayList<>(KvMethod.all());
        if (protocol.equals("grpc")) {
            methods.addAll(KvMethod.administration());
        }
        return methods;
    }

    private KvFrontEnd serve(String protocol, Optional<KvTls> tls) {
        Users known = UsersText.read(users.toString());
        Gate gate = Gates.of(
                new CallerLookup(Optional.of(() -> known), () -> UserIndex.EMPTY, Instant::now),
                AdminAccess.LOCAL,
                service.asked::incrementAndGet);
        return KvProtocol.all()
                .named(protocol)
                .serve(new FrontEndContext(
                        "localhost:0",
                        tls.map(files -> files.from(files.load())),
                        ClientCertificates.OPTIONAL,
                        1 << 20,
                        gate.before(protocol, service, Optional.of(service)),
                        true,
                        Optional.empty(),
                        ClientBudget.of(FrontEndLimits.DEFAULT)));
    }

    /** The outcome of each call, by the name of its method. */
    private static Map<String, String> outcomes(String protocol, KvFrontEnd frontEnd, KvSecurity security)
            throws Exception {
        KvConnection connection = KvProtocol.all().named(protocol).connect(frontEnd.address(), security);
        try {
            Map<String, String> outcomes = new LinkedHashMap<>();
            for (KvMethod<?, ?> method : methods(protocol)) {
                outcomes.put(method.name(), outcome(connection, method));
            }
            return outcomes;
        } finally {
            connection.close();
            connection.awaitEnd();
        }
    }

    private static <Q extends Message, A extends Message> String outcome(KvConnection connection, KvMethod<Q, A> method)
            throws Exception {
        if (method.isStream()) {
            Ending<A> ending = new Ending<>();
            connection.open(method, method.request(), 1, ending);
            return ending.how.get(60, TimeUnit.SECONDS);
        }
        try {
            connection
                    .call(method, method.request(), TimeUnit.SECONDS.toNanos(60))
                    .join();
            return DONE;
        } catch (CompletionException e) {
            return KvFailure.of(e).detail().getCode();
        }
    }

    private static Map<String, String> expected(String protocol, Role role) {
        Map<String, String> expected = new LinkedHashMap<>();
        for (KvMethod<?, ?> method : methods(protocol)) {
            Role needed = TABLE.get(method.name());
            assertThat(needed).as("the role that " + method + " needs").isNotNull();
            boolean isTenant = role == Role.READ || role == Role.WRITE;
            boolean isAllowed =
                    needed != null && role.includes(needed) && !(isTenant && method == KvMethod.LIST_NAMESPACES);
            expected.put(method.name(), isAllowed ? DONE : "PERMISSION_DENIED");
        }
        return expected;
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void everyRoleHasItsCallsAndNoOthers(String protocol) throws Exception {
        try (KvFrontEnd frontEnd = serve(protocol, Optional.empty())) {
            for (Role role : Role.values()) {
                KvToken token = tokens.get(role);
                assertThat(token).isNotNull();
                service.asked.set(0);
                Map<String, String> expected = expected(protocol, role);
                assertThat(outcomes(protocol, frontEnd, KvSecurity.NONE.showing(token)))
                        .as(role.word())
                        .isEqualTo(expected);
                assertThat(service.asked.get()).as("calls that came through").isEqualTo((int)
                        expected.values().stream().filter(DONE::equals).count());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void unknownCallersAreRefused(String protocol) throws Exception {
        try (KvFrontEnd frontEnd = serve(protocol, Optional.empty())) {
            List<KvSecurity> nobodies = List.of(
                    KvSecurity.NONE,
                    KvSecurity.NONE.showing(KvToken.of(TokenText.make("admin"))),
                    KvSecurity.NONE.showing(KvToken.of(TokenText.make("stranger"))),
                    KvSecurity.NONE.showing(KvToken.of("admin")),
                    KvSecurity.NONE.showing(expired));
            for (KvSecurity nobody : nobodies) {
                mayOnlyLogIn(protocol, frontEnd, nobody);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void certificatesAreAsGoodAsTokens(String protocol) throws Exception {
        CertificateAuthority authority = new CertificateAuthority("ours");
        authority.writeTo(directory.resolve("ca.crt"));
        KvTls own = issue(authority, "nobody", "quorate://t/nobody");
        try (KvFrontEnd frontEnd = serve(protocol, Optional.of(own))) {
            for (Role role : Role.values()) {
                KvTls shown = issue(authority, role.word(), "quorate://t/" + role);
                assertThat(outcomes(protocol, frontEnd, KvSecurity.NONE.over(shown)))
                        .as(role.word())
                        .isEqualTo(expected(protocol, role));
            }
            KvSecurity plain = KvSecurity.NONE.over(KvTls.trusting(directory.resolve("ca.crt")));
            mayOnlyLogIn(protocol, frontEnd, plain);
            mayOnlyLogIn(protocol, frontEnd, KvSecurity.NONE.over(own));
            KvToken writer = tokens.get(Role.WRITE);
            assertThat(writer).isNotNull();
            assertThat(outcomes(protocol, frontEnd, plain.showing(writer))).isEqualTo(expected(protocol, Role.WRITE));
        }
    }

    private void mayOnlyLogIn(String protocol, KvFrontEnd frontEnd, KvSecurity nobody) throws Exception {
        service.asked.set(0);
        Map<String, String> outcomes = outcomes(protocol, frontEnd, nobody);
        assertThat(outcomes).hasSize(methods(protocol).size());
        boolean loggedIn = outcomes.remove("Login", DONE);
        assertThat(outcomes.values()).containsOnly("UNAUTHENTICATED");
        assertThat(service.asked.get()).as("calls that came through").isEqualTo(loggedIn ? 1 : 0);
    }

    private KvTls issue(CertificateAuthority authority, String name, String uri) {
        CertificateAuthority.Issued issued = authority.issue(directory, name, uri);
        return new KvTls(
                Optional.of(issued.certificate()), Optional.of(issued.key()), Optional.of(directory.resolve("ca.crt")));
    }

    @Test
    void tableHasEveryMethod() {
        List<String> names = new ArrayList<>();
        KvMethod.all().forEach(method -> names.add(method.name()));
        KvMethod.administration().forEach(method -> names.add(method.name()));
        assertThat(TABLE.keySet()).containsExactlyInAnyOrderElementsOf(names);
    }
}
