package io.quorate.backup.s3;

import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** Keeps each object under a key in a bucket. One request writes it, which S3 allows up to 5 GB. */
final class S3Store implements ObjectStore {
    /** S3's limit for one request. */
    private static final int DELETIONS_MAX = 1000;

    private final S3Location location;
    private final S3Settings settings;

    // The first call builds these, since that reads files and loads many classes. Guarded by this.
    private @Nullable JdkHttpClient http;
    private @Nullable S3Client client;

    private boolean closed;

    S3Store(S3Location location, S3Settings settings) {
        this.location = location;
        this.settings = settings;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        RequestBody body = RequestBody.fromContentProvider(
                ContentStreamProvider.fromByteArrayUnsafe(content), content.length, "application/octet-stream");
        String checksum = Md5Utils.md5AsBase64(content);
        call(
                "write",
                name,
                s3 -> s3.putObject(
                        put -> put.bucket(location.bucket())
                                .key(location.keyOf(name))
                                .contentMD5(checksum),
                        body));
    }

    @Override
    public byte[] get(String name, int bytesMax) throws IOException {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(location.bucket())
                .key(location.keyOf(name))
                .build();
        Optional<byte[]> content =
                call("read", name, s3 -> s3.getObject(request, (head, body) -> read(head, body, bytesMax)));
        return content.orElseThrow(
                () -> new IOException(location.urlOf(name) + " has more than " + bytesMax + " bytes"));
    }

    /** Empty if the object is too large. */
    private static Optional<byte[]> read(GetObjectResponse head, InputStream body, int bytesMax) {
        if (head.contentLength() != null && head.contentLength() > bytesMax) {
            return Optional.empty();
        }
        try {
            byte[] content = body.readNBytes(bytesMax);
            return body.read() < 0 ? Optional.of(content) : Optional.empty();
        } catch (IOException e) {
            throw RetryableException.create("the body has broken off", e);
        }
    }

    @Override
    public void list(String folder, String after, Predicate<Entry> visitor) throws IOException {
        ListObjectsV2Request.Builder request = listing(folder);
        String start = shortlyBefore(after);
        if (start.compareTo(folder) > 0) {
            request.startAfter(location.keyOf(start));
        }
        visitPages(folder, request, page -> {
            for (S3Object object : page.contents()) {
                String name = location.nameOf(object.key());
                // Consoles mark a folder with an empty object of its name.
                if (!name.endsWith("/") && name.compareTo(after) > 0 && !visitor.test(new Entry(name, object.size()))) {
                    return false;
                }
            }
            return true;
        });
    }

    /** SeaweedFS skips all that is below a folder if a listing starts after the folder's name. */
    private static String shortlyBefore(String name) {
        return name.replaceFirst("[^/]/?$", "");
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        Set<String> folders = new TreeSet<>();
        visitPages(folder, listing(folder).delimiter("/"), page -> {
            for (CommonPrefix below : page.commonPrefixes()) {
                String name = location.nameOf(below.prefix());
                folders.add(name.substring(folder.length(), name.length() - 1));
            }
            return true;
        });
        return List.copyOf(folders);
    }

    private ListObjectsV2Request.Builder listing(String folder) {
        return ListObjectsV2Request.builder().bucket(location.bucket()).prefix(location.keyOf(folder));
    }

    private void visitPages(
            String folder, ListObjectsV2Request.Builder request, Predicate<ListObjectsV2Response> visitor)
            throws IOException {
        while (true) {
            ListObjectsV2Request asked = request.build();
            ListObjectsV2Response page = call("list", folder, s3 -> s3.listObjectsV2(asked));
            if (!isSound(page, asked)) {
                throw new IOException(
                        cannot("list", folder)
                                + "the answer is no page of a listing; check that the S3 setting endpoint names a store with ListObjectsV2");
            }
            if (!visitor.test(page) || !page.isTruncated()) {
                return;
            }
            request.continuationToken(page.nextContinuationToken());
        }
    }

    /** The SDK takes any document for an empty page, and would end a listing that cannot go on. */
    private static boolean isSound(ListObjectsV2Response page, ListObjectsV2Request asked) {
        String next = page.nextContinuationToken();
        return page.isTruncated() != null
                && (!page.isTruncated()
                        || (next != null && !next.isEmpty() && !next.equals(asked.continuationToken())));
    }

    @Override
    public void delete(List<String> names) throws IOException {
        List<S3Error> refused = new ArrayList<>();
        for (int from = 0; from < names.size(); from += DELETIONS_MAX) {
            refused.addAll(deleteBatch(names.subList(from, Math.min(names.size(), from + DELETIONS_MAX))));
        }
        if (!refused.isEmpty()) {
            S3Error first = refused.get(0);
            throw new IOException(cannot("delete from", "")
                    + "the store keeps "
                    + refused.size()
                    + " of "
                    + names.size()
                    + " objects, such as "
                    + first.key()
                    + " ("
                    + S3Failures.brief(first.code() + ": " + first.message())
                    + "); check the right to delete, and the bucket's locks");
        }
    }

    /** Returns the objects that stay: S3 reports them in an answer of success. */
    private List<S3Error> deleteBatch(List<String> names) throws IOException {
        List<ObjectIdentifier> keys = names.stream()
                .map(name ->
                        ObjectIdentifier.builder().key(location.keyOf(name)).build())
                .toList();
        List<S3Error> errors = call(
                "delete from",
                "",
                s3 -> s3.deleteObjects(request -> request.bucket(location.bucket())
                                .delete(batch -> batch.objects(keys).quiet(true)))
                        .errors());
        return errors.stream()
                .filter(error -> !"NoSuchKey".equals(error.code()))
                .toList();
    }

    private <T> T call(String verb, String name, Function<S3Client, T> call) throws IOException {
        try {
            return call.apply(client().orElseThrow(() -> new IOException(cannot(verb, name) + "the store is closed")));
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException(cannot(verb, name) + "interrupted");
            }
            if (e instanceof AwsServiceException answer
                    && S3Failures.codeOf(answer).equals("NoSuchKey")) {
                throw new NoSuchFileException(location.urlOf(name), null, "no such object");
            }
            throw new IOException(cannot(verb, name) + S3Failures.explain(e, settings), e);
        }
    }

    private String cannot(String verb, String name) {
        return "cannot " + verb + " " + location.urlOf(name) + ": ";
    }

    /** Empty once the store is closed. */
    private synchronized Optional<S3Client> client() {
        if (closed) {
            return Optional.empty();
        }
        S3Client built = client;
        if (built == null) {
            if (http == null) {
                http = new JdkHttpClient(settings.caFile(), settings.timeout());
            }
            built = SdkClients.s3(settings, http);
            client = built;
        }
        return Optional.of(built);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (http != null) {
            http.close();
        }
    }
}
