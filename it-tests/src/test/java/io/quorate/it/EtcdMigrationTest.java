package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.migration.MigrationProvider;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.migration.UnfinishedCopy;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code quorate migrate etcd}, with another cluster in the place of etcd. */
@Tag("slow")
class EtcdMigrationTest {

    private final HttpClient http = HttpClient.newHttpClient();

    /** More than the first pages hold. */
    private static final int KEYS = 200;

    @TempDir
    private Path directory;

    private EtcdCluster source;
    private EtcdCluster target;
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void startTarget() throws IOException {
        target = new EtcdCluster(directory.resolve("target"), "raft", 1);
    }

    private EtcdClient startSource() throws IOException {
        source = new EtcdCluster(directory.resolve("source"), "raft", 1);
        EtcdClient client = source.client(0);
        IntStream.range(0, KEYS).forEach(number -> client.put("k" + number, "v" + number));
        return client;
    }

    @AfterEach
    void stop() {
        source.close();
        target.close();
    }

    private Quorate.Result migrate(String... options) {
        return Quorate.runHere(Stream.concat(
                        Stream.of(
                                "migrate", "etcd", "--endpoints", target.node(0).clientAddress(), "--timeout", "60"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private String readiness() {
        HttpRequest probe = HttpRequest.newBuilder(URI.create("http://" + target.address(0) + "/readyz"))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        return http.sendAsync(probe, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }

    /** Runs a migration that tells a listener the number of each page that it has copied. */
    private MigrationResult migrate(IntConsumer afterPage) throws InterruptedException {
        return migrate(source.address(0), afterPage);
    }

    private MigrationResult migrate(String from, IntConsumer afterPage) throws InterruptedException {
        AtomicInteger pages = new AtomicInteger();
        try (KvClient client =
                KvClient.create(KvClientConfig.of(List.of(target.node(0).clientAddress())))) {
            return MigrationProvider.all()
                    .named("etcd")
                    .migrate(
                            new MigrationSource(
                                    from,
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Duration.ofMinutes(1),
                                    Set.of()),
                            new MigrationTarget() {
                                @Override
                                public CompletableFuture<Bytes> call(ProgramCall call) {
                                    return client.call(call);
                                }

                                @Override
                                public void showProgress(long keys, long total) {
                                    afterPage.accept(pages.incrementAndGet());
                                }

                                @Override
                                public void warn(String text) {
                                    warnings.add(text);
                                }

                                @Override
                                public boolean isInvalid(Throwable failure) {
                                    return false;
                                }

                                @Override
                                public void begin(UnfinishedCopy copy) {}

                                @Override
                                public OptionalLong requestBytesMax(String protocol) {
                                    return OptionalLong.empty();
                                }

                                @Override
                                public void onProtectedSource() {}

                                @Override
                                public void addUsers(SourceUsers users) {}
                            });
        }
    }

    @Test
    void keysKeepTheirRevisionsAndLeasesAndASecondCopyIsRefused() throws IOException {
        EtcdClient from = startSource();
        long lease = from.grant();
        from.grant();
        long revision = from.put("k7", "leased", lease);

        Quorate.Result result = migrate("--from", "http://" + source.address(0), "--json");
        assertThat(result.err()).isEmpty();
        assertThat(result.exit()).isZero();
        assertThat(result.out()).contains("\"keys\":200,\"leases\":2,", "\"copiedRevision\":" + revision);
        EtcdClient to = target.client(0);
        assertThat(to.from("\0").getKvsList()).isEqualTo(from.from("\0").getKvsList());
        assertThat(to.from("\0").getHeader().getRevision()).isGreaterThan(revision);

        to.revoke(lease);
        Quorate.Result again = migrate("--from", source.address(0));
        assertThat(again.exit()).isOne();
        assertThat(again.err()).contains("the cluster refuses the copy");
        assertThat(to.from("\0").getCount()).isEqualTo(KEYS - 1);

        to.put("extra", "v");
        Quorate.Result itself = migrate("--from", target.address(0), "--replace");
        assertThat(itself.err()).contains("the cluster itself");
        assertThat(to.from("\0").getCount()).isEqualTo(KEYS);

        assertThat(migrate("--from", source.address(0), "--replace").exit()).isZero();
        assertThat(to.from("\0").getKvsList()).isEqualTo(from.from("\0").getKvsList());
    }

    private String status() {
        return Quorate.runHere("status", "--json", "--endpoints", target.node(0).clientAddress())
                .out();
    }

    @Test
    void emptySourceAndValuesThatAreTooLargeAreNamedAndAFailureShowsInTheStatus() throws IOException {
        source = new EtcdCluster(directory.resolve("source"), "raft", 1, "etcd.request_bytes_max=4MiB");
        String from = "--from=" + source.address(0);
        assertThat(migrate(from).err()).contains("--allow-empty");

        source.client(0).put("big", "v".repeat(3_000_000));
        Quorate.Result failed = migrate(from);
        assertThat(failed.exit()).isOne();
        assertThat(failed.err()).contains("\"big\"", "etcd.request_bytes_max to at least 3000073");
        assertThat(target.client(0).from("\0").getCount()).isZero();
        await(() -> status().contains("quorate kv delete quorate-migrate/etcd"));

        source.client(0).put("big", "v".repeat(1_800_000));
        Quorate.Result copied = migrate(from);
        assertThat(copied.exit()).isZero();
        assertThat(copied.err()).contains("cannot write \"big\"");
        await(() -> !status().contains("quorate-migrate"));
    }

    @Test
    void sourceThatIsReplacedDuringTheCopyFailsIt() throws IOException {
        startSource();
        EtcdCluster other = new EtcdCluster(directory.resolve("other"), "raft", 1);
        EtcdClient client = other.client(0);
        IntStream.range(0, 2 * KEYS).forEach(number -> client.put("k", "v"));
        EtcdCluster first = source;
        source = other;

        assertThatThrownBy(() -> migrate(first.address(0) + "," + other.address(0), page -> first.close()))
                .hasMessageContaining("was replaced");
        assertThat(target.client(0).from("\0").getCount()).isZero();
    }

    @Test
    void laterChangesAreLeftOutAndTheirRevisionsAreNotUsedAgain() throws Exception {
        EtcdClient from = startSource();
        List<KeyValue> before = from.from("\0").getKvsList();
        assertThat(migrate(page -> from.put("k99", "later")).isComplete()).isFalse();
        assertThat(warnings).singleElement().asString().contains("are not copied");
        RangeResponse copied = target.client(0).from("\0");
        assertThat(copied.getKvsList()).isEqualTo(before);
        assertThat(copied.getHeader().getRevision())
                .isGreaterThan(from.from("z").getHeader().getRevision());
    }

    @ParameterizedTest
    @CsvSource({"revoke, true", "k7, false", "k8, false"})
    void onlyKeysOfLeasesThatEndMayGoDuringTheCopy(String change, boolean isComplete) throws Exception {
        EtcdClient from = startSource();
        long lease = from.grant();
        from.put("k7", "leased", lease);
        MigrationResult result = migrate(page -> {
            if (page == 1 && change.equals("revoke")) {
                from.revoke(lease);
            } else if (page == 1) {
                from.delete(change);
            }
        });
        assertThat(result.isComplete()).isEqualTo(isComplete);
    }

    @Test
    void compactionRestartsTheCopyABoundedNumberOfTimes() throws Exception {
        EtcdClient from = startSource();
        assertThatThrownBy(() -> migrate(page -> from.compact(from.put("k0", "again"))))
                .hasMessageContaining("stop its writers");
        assertThat(target.client(0).from("\0").getCount()).isZero();

        migrate(page -> {
            if (page == 1) {
                from.compact(from.put("k0", "newer"));
            }
        });
        assertThat(target.client(0).from("\0").getKvsList())
                .isEqualTo(from.from("\0").getKvsList());
    }

    @Test
    void interruptedCopyIsDiscardedAndAKilledOneIsHiddenUntilItIsRepeated() throws IOException {
        EtcdClient from = startSource();
        EtcdClient to = target.client(0);
        assertThatThrownBy(() -> migrate(page -> Thread.currentThread().interrupt()))
                .hasMessage("interrupted; nothing was copied");
        assertThat(to.from("\0").getCount()).isZero();

        assertThatThrownBy(() -> migrate(page -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
        assertThatThrownBy(() -> to.from("\0")).hasMessageStartingWith("UNAVAILABLE");
        await(() -> readiness().contains("an import has not finished"));
        assertThat(migrate("--from", source.address(0)).exit()).isZero();
        assertThat(to.from("\0").getKvsList()).isEqualTo(from.from("\0").getKvsList());
        await(() -> readiness().equals("ok\n"));
    }

    @Test
    void sourceMayNeedTlsAndAUser() throws IOException {
        CertificateAuthority authority = new CertificateAuthority("test");
        Path trust = authority.writeTo(directory.resolve("ca.crt"));
        CertificateAuthority.Issued own = authority.issueForHost(directory, "node", "localhost");
        KvToken token = KvToken.of(TokenText.make("root"));
        Path users = Files.write(
                directory.resolve("users"), List.of(UsersText.line(token.secret(), Role.WRITE, Optional.empty())));
        source = new EtcdCluster(
                directory.resolve("source"),
                "raft",
                1,
                "server.tls_certificate=" + own.certificate(),
                "server.tls_key=" + own.key(),
                "server.tls_trust=" + trust,
                "server.tls_clients=optional",
                "server.users=" + users);
        source.client(0, Optional.of(KvTls.trusting(trust)))
                .with("token", token.secret())
                .put("a", "1");
        String from = "--from=" + source.address(0);
        String tls = "--from-tls-trust=" + trust;

        assertThat(migrate("--from=nonsense").exit()).isEqualTo(2);
        assertThat(migrate(from).exit()).isEqualTo(6);
        assertThat(migrate(from, tls).err()).contains("user name is empty", "--from-user");
        Path password = Files.writeString(directory.resolve("password"), token.secret() + "\n");
        Quorate.Result copied = migrate(from, tls, "--from-user=root", "--from-password-file=" + password);
        assertThat(copied.err()).contains("the cluster is open");
        assertThat(copied.out()).startsWith("copied 1 key and 0 leases as of revision 2");
    }
}
