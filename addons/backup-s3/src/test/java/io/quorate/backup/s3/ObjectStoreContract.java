package io.quorate.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link ObjectStore} promises, as tests that each store passes. */
abstract class ObjectStoreContract {
    static final byte[] CONTENT = {1, 2, 3};

    /** Empty at the start of each test. */
    abstract ObjectStore store();

    List<String> names(String folder, String after) throws IOException {
        List<String> names = new ArrayList<>();
        store().list(folder, after, entry -> names.add(entry.name()));
        return names;
    }

    void put(String... names) throws IOException {
        for (String name : names) {
            store().put(name, CONTENT);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 9 << 20})
    void anObjectReplacesThatOfItsName(int size) throws IOException {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        put("a/b");
        store().put("a/b", content);

        assertThat(Arrays.mismatch(store().get("a/b", size), content)).isEqualTo(-1);
        List<ObjectStore.Entry> listed = new ArrayList<>();
        store().list("a/", "", listed::add);
        assertThat(listed).containsExactly(new ObjectStore.Entry("a/b", size));
    }

    @Test
    void aMissingOrTooLargeObjectIsNamed() throws IOException {
        put("a/b");
        assertThatThrownBy(() -> store().get("a/c", 3))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageContaining("a/c");
        assertThatThrownBy(() -> store().get("a/b", 2))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("a/b", "has more than 2 bytes");
    }

    @Test
    void aListingBeginsAfterAnyName() throws IOException {
        List<String> all = List.of("a/1", "a/2/x", "a/2/y/z", "a/3", "a/4/x");
        put("a/4/x", "a/3", "a/2/y/z", "a/2/x", "a/1", "ab/1", "b/1");

        for (String after : List.of(
                "", "a", "a/", "a/0", "a/1", "a/2", "a/2/", "a/2/x", "a/2/y/", "a/2/z", "a/3/x", "a/4/x", "b")) {
            assertThat(names("a/", after))
                    .as("after " + after)
                    .isEqualTo(all.stream()
                            .filter(name -> name.compareTo(after) > 0)
                            .toList());
        }
        assertThat(names("c/", "")).isEmpty();
    }

    @Test
    void aVisitorEndsTheListing() throws IOException {
        put("a/1/x", "a/1/y", "a/2");
        List<String> seen = new ArrayList<>();
        store().list("a/", "", entry -> !seen.add(entry.name()));
        assertThat(seen).containsExactly("a/1/x");
    }

    @Test
    void foldersAreThoseDirectlyBelow() throws IOException {
        assertThat(store().folders("")).isEmpty();
        put("a-b/1", "a/x/1", "a/y/z/1", "a/file", "top");
        assertThat(store().folders("")).containsExactly("a", "a-b");
        assertThat(store().folders("a/")).containsExactly("x", "y");
    }

    @Test
    void aDeletionIgnoresWhatIsMissing() throws IOException {
        put("a/1", "a/2", "a/b/3");
        store().delete(List.of());
        store().delete(List.of("a/1", "a/none", "none/none", "a/b/3"));
        assertThat(names("a/", "")).containsExactly("a/2");
    }

    @Test
    void anInterruptEndsACall() throws IOException {
        put("a/1");
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> put("a/2")).isInstanceOf(InterruptedIOException.class);
            assertThatThrownBy(() -> store().get("a/1", 3)).isInstanceOf(InterruptedIOException.class);
            assertThatThrownBy(() -> names("a/", "")).isInstanceOf(InterruptedIOException.class);
            assertThatThrownBy(() -> store().delete(List.of("a/1"))).isInstanceOf(InterruptedIOException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(names("a/", "")).containsExactly("a/1");
    }
}
