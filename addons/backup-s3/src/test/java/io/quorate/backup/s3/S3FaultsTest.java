package io.quorate.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.backup.store.ObjectStore;
import io.quorate.support.tls.PemFiles;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the store sends, and what it makes of a server's faults. */
@Timeout(300)
@Tag("slow")
class S3FaultsTest {
    private static final Map<String, String> KEYS =
            Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret");
    private static final String LAST_PAGE = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";

    private ScriptedServer server;
    private ObjectStore store;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer();
        store = server.store(Map.of("timeout", "1h"), KEYS);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aWriteIsRepeatedWholeAndWithItsChecksum() throws IOException {
        server.answers(server.error(503, "SlowDown"), ScriptedServer.drop(), server.reply(200, ""));
        store.put("a", "abc".getBytes(UTF_8));

        assertThat(server.requests).hasSize(2).allSatisfy(request -> {
            assertThat(request.uri()).hasPath("/bucket/p/a");
            assertThat(request.body()).isEqualTo("abc");
            assertThat(request.headers().getFirst("Content-MD5")).isEqualTo("kAFQmDzST7DWlj99KOF/cg==");
        });
    }

    @Test
    void aBodyThatBreaksOffIsAskedForAgain() throws IOException {
        server.answers(ScriptedServer.begin(ScriptedServer.drop()), server.reply(200, "abc"));
        assertThat(store.get("a", 100)).asString(UTF_8).isEqualTo("abc");
        assertThatThrownBy(() -> store.get("a", 2)).hasMessageEndingWith("more than 2 bytes");

        server.answers(ScriptedServer.begin(ScriptedServer.drop()), server.reply(200, LAST_PAGE));
        assertThat(store.folders("")).isEmpty();
    }

    enum Hang {
        WRITE,
        HEAD,
        BODY,
        LISTING
    }

    private Object hangIn(Hang place) throws IOException {
        server.answers(place == Hang.WRITE || place == Hang.HEAD ? server.hang() : ScriptedServer.begin(server.hang()));
        if (place == Hang.WRITE) {
            // More than the sockets' buffers take.
            store.put("a", new byte[16 << 20]);
        }
        return place == Hang.LISTING ? store.folders("") : store.get("a", 100);
    }

    @ParameterizedTest
    @EnumSource
    void aHangEndsByTheTimeout(Hang place) {
        store = server.store(Map.of("timeout", "100ms"), KEYS);
        assertThatThrownBy(() -> hangIn(place))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining(server.endpoint() + " does not answer within 100ms");
    }

    @ParameterizedTest
    @EnumSource
    void aHangEndsByAnInterrupt(Hang place) throws InterruptedException {
        FutureTask<Boolean> call = new FutureTask<>(() -> {
            assertThatThrownBy(() -> hangIn(place)).isInstanceOf(InterruptedIOException.class);
            return Thread.interrupted();
        });
        Thread caller = new Thread(call);
        caller.start();
        server.hanging.await();
        caller.interrupt();
        assertThat(call).succeedsWithin(Duration.ofMinutes(2)).isEqualTo(true);
    }

    @Test
    void aDeletionGoesOnPastARefusedKeyAndNamesIt() throws Exception {
        String refusal =
                "<Error><Key>p/7</Key><Code>AccessDenied</Code><Message>No</Message></Error><Error><Key>p/8</Key><Code>NoSuchKey</Code></Error>";
        server.answers(
                server.reply(200, "<DeleteResult>" + refusal + "</DeleteResult>"),
                server.reply(200, "<DeleteResult/>"));

        assertThatThrownBy(() -> store.delete(
                        IntStream.range(0, 2001).mapToObj(Integer::toString).toList()))
                .hasMessageContaining("keeps 1 of 2001 objects, such as p/7 (AccessDenied: No)");
        assertThat(server.requests)
                .map(request -> request.body().split("<Key>", -1).length - 1)
                .containsExactly(1000, 1000, 1);
        ScriptedServer.Request last = server.requests.get(2);
        assertThat(Base64.getDecoder().decode(last.headers().getFirst("Content-MD5")))
                .isEqualTo(MessageDigest.getInstance("MD5").digest(last.body().getBytes(UTF_8)));
    }

    @Test
    void aListingGoesOnPastAnEmptyPageAndSkipsMarksOfFolders() throws IOException {
        server.answers(
                server.reply(
                        200,
                        "<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken></ListBucketResult>"),
                server.reply(
                        200,
                        "<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>p/a/18/</Key><Size>0</Size></Contents><Contents><Key>p/a/19</Key><Size>5</Size></Contents></ListBucketResult>"));
        List<ObjectStore.Entry> listed = new ArrayList<>();
        store.list("a/", "a/17", listed::add);

        assertThat(listed).containsExactly(new ObjectStore.Entry("a/19", 5));
        assertThat(server.requests.get(0).uri()).hasParameter("start-after", "p/a/1");
        assertThat(server.requests.get(1).uri()).hasParameter("continuation-token", "t");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>Welcome</html>",
                "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"
            })
    void whatIsNoListingIsNotAnEmptyOne(String answer) {
        server.answers(server.reply(200, answer));
        assertThatThrownBy(() -> store.folders("")).hasMessageContaining("no page of a listing");
    }

    @ParameterizedTest
    @CsvSource({
        "403, RequestTimeTooSkewed, correct the clock",
        "403, AccessDenied, denies access",
        "400, AuthorizationHeaderMalformed, not serve the bucket in us-east-1 (Its words)",
        "404, NoSuchBucket, has no such bucket",
        "404, Other, answers 404 Other (Its words)",
        "507, StorageFull, free space"
    })
    void aRefusalIsOneSentence(int status, String code, String words) {
        server.answers(server.error(status, code));
        assertThatThrownBy(() -> store.get("a", 1))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot read s3://bucket/p/a: " + server.endpoint())
                .hasMessageContaining(words);
    }

    @Test
    void aRedirectionNamesTheRegionAndIsNotFollowed() {
        server.answers(server.error(
                301,
                "PermanentRedirect",
                "x-amz-bucket-region",
                "eu-west-1",
                "Location",
                server.endpoint() + "/other"));
        assertThatThrownBy(() -> store.folders(""))
                .hasMessageEndingWith("has the bucket in eu-west-1; give that as the S3 setting region");
        assertThat(server.requests).hasSize(1);
    }

    @Test
    void aServerIsTrustedByTheCaFileAndUnderItsOwnNameAlone(@TempDir Path folder) throws Exception {
        CertificateAuthority authority = new CertificateAuthority("ca");
        Map<String, String> trusting =
                Map.of("ca_file", authority.writeTo(folder.resolve("ca.pem")).toString());
        try (ScriptedServer right = withTls(authority.issue(folder, "right"));
                ScriptedServer wrong = withTls(authority.issueForHost(folder, "wrong", "other.invalid"))) {
            right.store(trusting, KEYS).put("a", new byte[1]);
            for (ObjectStore refusing : List.of(right.store(Map.of(), KEYS), wrong.store(trusting, KEYS))) {
                assertThatThrownBy(() -> refusing.folders("")).hasMessageContaining("certificate that is not trusted");
            }
        }
    }

    private static ScriptedServer withTls(CertificateAuthority.Issued issued) throws Exception {
        X509Certificate[] chain = PemFiles.certificates(issued.certificate()).toArray(X509Certificate[]::new);
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        keys.setKeyEntry("own", PemFiles.key(issued.key(), chain[0], issued.certificate()), new char[0], chain);
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        HttpsServer https = HttpsServer.create();
        https.setHttpsConfigurator(new HttpsConfigurator(context));
        return new ScriptedServer(https);
    }

    @Test
    void aWriteWhoseSuccessHasAnErrorOrAPageIsNotStored() throws IOException {
        server.answers(server.reply(200, "<html>Sign in</html>"), server.reply(200, ""));
        store.put("a", new byte[1]);
        assertThat(server.requests).hasSize(2);

        server.answers(server.error(200, "InternalError", "ETag", "any"));
        assertThatThrownBy(() -> store.put("a", new byte[1])).hasMessageContainingAll("cannot write", "InternalError");
    }
}
