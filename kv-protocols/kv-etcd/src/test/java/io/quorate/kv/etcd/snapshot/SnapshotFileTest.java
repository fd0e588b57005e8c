package io.quorate.kv.etcd.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseRecord;
import io.quorate.kv.etcd.v3.UserRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * etcd has written both files. Revisions 2 to 4 put k000 to k299, 5 and 8 put k000, 6 deletes the prefix k1 and is
 * compacted, 7 puts a large value, 9, 10 and 12 delete k001 to k003, and 11 puts k002 with a lease. The second file is
 * the first after a restore with --bump-revision 1000.
 */
class SnapshotFileTest {

    private static final int ETCD_PAGE_BYTES = 4_096;

    @TempDir
    private Path directory;

    private final List<FileChannel> opened = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (FileChannel channel : opened) {
            channel.close();
        }
    }

    private static byte[] recorded(String name) throws IOException {
        try (InputStream in =
                new GZIPInputStream(SnapshotFileTest.class.getResourceAsStream(name + "-by-3.5.16.db.gz"))) {
            return in.readAllBytes();
        }
    }

    private SnapshotFile open(byte[] bytes, long tableBytesMax) throws IOException {
        Path file = Files.write(directory.resolve("db" + opened.size()), bytes);
        opened.add(FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
        return new SnapshotFile(opened.get(opened.size() - 1), tableBytesMax);
    }

    private void assertRefused(byte[] bytes, String problem) {
        assertThatThrownBy(() -> open(bytes, 1 << 20))
                .isInstanceOf(BadSnapshotException.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({"saved, 12, true, 1000000", "saved, 12, true, 5000", "bumped, 1012, false, 1000000"})
    void readsWhatEtcdHasWritten(String name, long revision, boolean hasHash, long tableBytesMax) throws IOException {
        SnapshotFile file = open(recorded(name), tableBytesMax);
        Map<String, KeyValue> keys = new TreeMap<>();
        file.forEachKey(
                key -> assertThat(keys.put(key.getKey().toStringUtf8(), key)).isNull());
        List<LeaseRecord> leases = new ArrayList<>();
        file.forEachLease(leases::add);

        assertThat(file.revision()).isEqualTo(revision);
        assertThat(file.hasHash()).isEqualTo(hasHash);
        assertThat(file.keys()).isEqualTo(199);
        assertThat(keys).hasSize(199).doesNotContainKeys("k001", "k003", "k100", "k199");
        assertThat(List.of(keys.get("k000"), keys.get("k002"), keys.get("k299"), keys.get("large")))
                .extracting(
                        KeyValue::getCreateRevision,
                        KeyValue::getModRevision,
                        KeyValue::getVersion,
                        KeyValue::getLease,
                        key -> key.getValue().size())
                .containsExactly(
                        tuple(2L, 8L, 3L, 0L, 5),
                        tuple(11L, 11L, 1L, 7L, 5),
                        tuple(4L, 4L, 1L, 0L, 40),
                        tuple(7L, 7L, 1L, 0L, 20_000));
        assertThat(leases)
                .extracting(LeaseRecord::getId, LeaseRecord::getSeconds)
                .containsExactly(tuple(7L, 3_600L), tuple(8L, 50L));
        assertThat(file.requiresLogin()).isTrue();
        assertThat(file.users())
                .extracting(UserRecord::getName, user -> user.getOptions().getNoPassword())
                .containsExactly(tuple("root", false), tuple("shop", true));
        assertThat(file.roles().get(0).getPermissions(0).getKey().toStringUtf8())
                .isEqualTo("/shop/");
    }

    @Test
    void refusesCutFiles() throws IOException {
        byte[] whole = recorded("saved");
        int database = whole.length - SnapshotFormat.HASH_BYTES;
        for (int size : List.of(100, ETCD_PAGE_BYTES, database - ETCD_PAGE_BYTES, database - 480, whole.length - 1)) {
            assertRefused(Arrays.copyOf(whole, size), "is incomplete");
        }
    }

    @Test
    void refusesAChangedValueByItsHash() throws IOException {
        byte[] changed = recorded("saved");
        changed[new String(changed, ISO_8859_1).indexOf("xxxxxxxx")]++;
        assertRefused(changed, "SHA-256");
    }

    @Test
    void doesNotFallBackOnTheOlderHeader() throws IOException {
        byte[] changed = recorded("bumped");
        changed[ETCD_PAGE_BYTES + 64]++;
        assertRefused(changed, "its header at byte 4096 is invalid");
    }

    @Test
    void losesNoKeyToAChangedHeaderOfAPage() throws IOException {
        byte[] whole = Databases.sample();
        int lastLeaf = 14 * Databases.PAGE_BYTES;
        assertThat(whole[lastLeaf + 10]).as("its elements").isEqualTo((byte) 2);
        for (int at : List.of(0, 8, 10, 14)) {
            byte[] changed = whole.clone();
            changed[lastLeaf + at]--;
            assertRefused(changed, "is damaged: page 14");
        }
    }

    @Test
    void refusesOtherFiles() throws IOException {
        assertRefused(new byte[0], "is no snapshot of etcd: it is empty");
        assertRefused(new byte[ETCD_PAGE_BYTES], "is no snapshot of etcd");
        assertRefused(Databases.of(Map.of(Bytes.utf8("logs"), Map.of())), "without etcd's buckets");
    }

    @Test
    void noticesALaterTransaction() throws IOException {
        SnapshotFile file = open(Databases.sample(), 1 << 20);
        assertThat(file.hasChanged()).isFalse();
        BoltFormat.Meta later = new BoltFormat.Meta(Databases.PAGE_BYTES, 3, -1, 4, 2);
        opened.get(0).write(ByteBuffer.wrap(later.encode(1)), Databases.PAGE_BYTES);
        assertThat(file.hasChanged()).isTrue();
    }
}
