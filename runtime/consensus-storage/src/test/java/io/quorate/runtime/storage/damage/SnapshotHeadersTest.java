package io.quorate.runtime.storage.damage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.storage.TestDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SnapshotHeadersTest {

    @Test
    void aCopyThatDidNotFitIsWrittenLater() throws IOException {
        TestDisk disk = new TestDisk();
        SnapshotHeaders headers = new SnapshotHeaders(disk);
        SnapshotInfo snapshot = new SnapshotInfo(7, Bytes.utf8("members"), 8, 9);
        disk.full = true;
        headers.keep(0, snapshot);
        headers.throwIfFailed();
        assertThat(disk.list()).isEmpty();

        disk.full = false;
        headers.keep(0, snapshot);

        assertThat(disk.list()).containsExactly("copy-of-header-0");
    }
}
