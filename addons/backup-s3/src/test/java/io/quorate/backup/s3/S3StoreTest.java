package io.quorate.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Settings;
import io.quorate.backup.store.ObjectStore;
import io.quorate.backup.store.ObjectStoreProvider;
import io.quorate.testing.s3.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The store on a real S3 server. Its restart comes last, since writes would wait after it. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class S3StoreTest extends ObjectStoreContract {
    private static final AtomicInteger PLACES = new AtomicInteger();

    @TempDir
    static Path serverFolder;

    private static S3Server server;

    private final String location = "s3://" + S3Server.BUCKET + "/a b+c/" + PLACES.incrementAndGet();
    private ObjectStore store;

    @BeforeEach
    void open() throws Exception {
        if (server == null) {
            server = S3Server.start(serverFolder);
        }
        store = open(location, Map.of());
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    ObjectStore store() {
        return store;
    }

    private static ObjectStore open(String location, Map<String, String> changes) {
        Map<String, String> given = new HashMap<>(server.settings());
        given.putAll(changes);
        ObjectStoreProvider provider = ServiceLoader.load(ObjectStoreProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(each -> each.name().equals("s3"))
                .findFirst()
                .orElseThrow();
        assertThat(provider.locationProblem(location)).isEmpty();
        return provider.open(location, Settings.of(provider, given));
    }

    @Test
    void listingsAndDeletionsGoPastAThousandKeys() throws IOException {
        List<String> all = IntStream.range(1000, 2010)
                .mapToObj(i -> "a/" + i / 300 + "/" + i)
                .toList();
        for (String name : all) {
            store.put(name, new byte[0]);
        }
        assertThat(names("a/", "")).isEqualTo(all);
        assertThat(names("a/", all.get(4))).isEqualTo(all.subList(5, all.size()));

        store.delete(all.subList(1, all.size()));
        assertThat(names("a/", "")).containsExactly(all.get(0));
    }

    @Test
    void aMissingBucketIsNeitherEmptyNorAMissingObject() {
        store = open("s3://missing/x", Map.of());
        String reason = ": " + server.endpoint() + " has no such bucket; create it, or correct the location";
        assertThatThrownBy(() -> names("a/", "")).hasMessage("cannot list s3://missing/x/a/" + reason);
        assertThatThrownBy(() -> store.folders("")).hasMessageEndingWith(reason);
        assertThatThrownBy(() -> store.get("a", 1)).hasMessageEndingWith(reason);
        assertThatThrownBy(() -> put("a")).isExactlyInstanceOf(IOException.class);
    }

    @Test
    void aWrongKeyIsNamedAndAChangedFileIsUsed(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secret"), "wrong\n");
        store = open(location, Map.of("secret_key_file", file.toString()));
        assertThatThrownBy(() -> put("a")).hasMessageEndingWith("check the secret key");

        Files.writeString(file, "stranger\n" + S3Server.SECRET);
        assertThatThrownBy(() -> put("a")).hasMessageContaining("does not know the access key");

        Files.writeString(file, S3Server.SECRET + "\r\n");
        put("a");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void itGoesOnWhenTheServerIsBack() throws Exception {
        put("a/1");
        server.stop();
        try {
            assertThatThrownBy(() -> put("a/2")).hasMessageContaining(server.endpoint() + " cannot be reached");
        } finally {
            server.restart();
        }
        assertThat(names("a/", "")).containsExactly("a/1");
    }
}
