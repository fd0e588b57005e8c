package io.quorate.backup.s3;

import io.quorate.support.ThreadSet;
import io.quorate.support.tls.PemFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the SDK's requests with the JDK's HTTP client. Unlike a blocking socket, that lets a timeout or an interrupt
 * end a request at any point, also while it writes.
 */
final class JdkHttpClient implements SdkHttpClient {
    /** The JDK's client sets these itself. */
    private static final Set<String> RESERVED = Set.of("connection", "content-length", "expect", "host");

    private static final int ERROR_BYTES_MAX = 64 << 10;

    private final ThreadSet threads = new ThreadSet();
    private final ExecutorService workers = Executors.newCachedThreadPool(threads.factory("HttpClient-worker"));
    private final HttpClient client;
    private final Duration timeout;

    JdkHttpClient(Optional<Path> caFile, Duration timeout) {
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .executor(workers)
                .connectTimeout(timeout);
        caFile.map(JdkHttpClient::trusting).ifPresent(builder::sslContext);
        this.client = builder.build();
        this.timeout = timeout;
    }

    private static SSLContext trusting(Path caFile) {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (X509Certificate certificate : PemFiles.certificates(caFile)) {
                trusted.setCertificateEntry("ca" + trusted.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new SetupException(e.getMessage() + "; check the S3 setting ca_file");
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return send(request);
            }

            @Override
            public void abort() {
                // Only the SDK's own timeouts abort a request, and none is set.
            }
        };
    }

    private HttpExecuteResponse send(HttpExecuteRequest request) throws IOException {
        Deadline deadline = new Deadline(timeout);
        var pending = client.sendAsync(translated(request, deadline), HttpResponse.BodyHandlers.ofPublisher());
        try {
            var response = deadline.await(pending);
            ResponseBody body = new ResponseBody(deadline);
            response.body().subscribe(body);
            SdkHttpResponse head = SdkHttpResponse.builder()
                    .statusCode(response.statusCode())
                    .headers(response.headers().map())
                    .build();
            return request.httpRequest().method() == SdkHttpMethod.PUT && head.isSuccessful()
                    ? checkedWrite(head, body)
                    : answer(head, AbortableInputStream.create(body, body::close));
        } catch (IOException e) {
            pending.cancel(true);
            throw e;
        }
    }

    /** The SDK ignores the body of a write's success, which may be an error or a proxy's page. */
    private static HttpExecuteResponse checkedWrite(SdkHttpResponse head, InputStream body) throws IOException {
        try (body) {
            byte[] bytes = body.readNBytes(ERROR_BYTES_MAX);
            String text = new String(bytes, StandardCharsets.UTF_8);
            boolean isStored =
                    text.isBlank() || (head.firstMatchingHeader("ETag").isPresent() && !text.contains("<Error"));
            return answer(
                    isStored
                            ? head
                            : head.toBuilder()
                                    .statusCode(HttpStatusCode.INTERNAL_SERVER_ERROR)
                                    .build(),
                    AbortableInputStream.create(new ByteArrayInputStream(bytes)));
        }
    }

    private static HttpExecuteResponse answer(SdkHttpResponse head, AbortableInputStream body) {
        return HttpExecuteResponse.builder().response(head).responseBody(body).build();
    }

    private static HttpRequest translated(HttpExecuteRequest request, Deadline deadline) {
        SdkHttpRequest head = request.httpRequest();
        HttpRequest.Builder builder = HttpRequest.newBuilder(head.getUri());
        head.forEachHeader((name, values) -> {
            if (!RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> addHeader(builder, name, value));
            }
        });
        long length =
                head.firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(0L);
        HttpRequest.BodyPublisher body = request.contentStreamProvider()
                .filter(content -> length > 0)
                .map(content -> HttpRequest.BodyPublishers.ofInputStream(() -> deadline.counting(content.newStream())))
                .map(stream -> HttpRequest.BodyPublishers.fromPublisher(stream, length))
                .orElseGet(HttpRequest.BodyPublishers::noBody);
        return builder.method(head.method().name(), body).build();
    }

    private static void addHeader(HttpRequest.Builder builder, String name, String value) {
        try {
            builder.header(name, value);
        } catch (IllegalArgumentException e) {
            // Its message has the value, which may be a secret.
            throw new SetupException("the header "
                    + name
                    + " would have a character that HTTP forbids; check the credentials and the region");
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
        threads.interrupt();
        threads.stop(Duration.ofSeconds(1), workers);
    }
}
