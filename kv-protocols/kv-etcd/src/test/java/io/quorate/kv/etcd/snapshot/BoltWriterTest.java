package io.quorate.kv.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoltWriterTest {

    private static final Bytes NAME = Bytes.utf8("bucket");

    @TempDir
    private Path directory;

    /** Three such keys fill a node, so the largest trees have five levels. */
    @Test
    void treesOfEverySizeAreReadBackAndHaveNoBranchWithOneChild() throws IOException {
        Map<Bytes, Bytes> entries = new TreeMap<>();
        List<Integer> children = new ArrayList<>();
        for (int count = 0; count < 80; count++) {
            byte[] database = Databases.of(Map.of(NAME, entries));
            Path file = Files.write(directory.resolve("db" + count), database);
            assertThat(Databases.bucket(file, NAME)).isEqualTo(entries);
            children.addAll(childrenOfBranches(database));
            entries.put(Bytes.utf8(count + "k".repeat(1_200)), Bytes.utf8("v".repeat(count % 7 == 0 ? 9_000 : count)));
        }
        assertThat(children).isNotEmpty().allMatch(count -> count >= 2);
    }

    private static List<Integer> childrenOfBranches(byte[] database) {
        ByteBuffer pages = ByteBuffer.wrap(database).order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> children = new ArrayList<>();
        for (int at = 0; at < database.length; at += (1 + pages.getInt(at + 12)) * Databases.PAGE_BYTES) {
            if (pages.getShort(at + 8) == BoltFormat.BRANCH) {
                children.add((int) pages.getShort(at + 10));
            }
        }
        return children;
    }
}
