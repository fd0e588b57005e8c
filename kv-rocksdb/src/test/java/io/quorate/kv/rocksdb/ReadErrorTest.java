package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class ReadErrorTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "While pread offset 0 len 53: kv/000009.sst: Input/output error",
                "While reading file sequentially: kv/MANIFEST-000005: Input/output error",
                "While reading file sequentially: kv/CURRENT: Input/output error",
                "While opening a file for sequentially reading: kv/CURRENT: Input/output error",
                "While open a file for random read: kv/000009.sst: Structure needs cleaning"
            })
    void aFailedReadIsDamage(String message) {
        assertThat(failure(message)).isInstanceOf(DamagedDatabaseException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "While appending to file: kv/000009.sst: No space left on device",
                "While appending to file: kv/000009.sst: Disk quota exceeded",
                "While open a file for random read: kv/000009.sst: Too many open files"
            })
    void aShortagePausesWrites(String message) {
        assertThat(failure(message)).isInstanceOf(StoreFullException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "While fdatasync: kv/000009.sst: Input/output error",
                "While appending to file: kv/000009.sst: Input/output error",
                "While open a file for random read: kv/000009.sst: Permission denied"
            })
    void otherErrorsAreNeither(String message) {
        assertThat(failure(message)).isExactlyInstanceOf(IOException.class);
    }

    private static IOException failure(String message) {
        Status status = new Status(Status.Code.IOError, Status.SubCode.None, message);
        return RocksErrors.of(Path.of("kv"), "fails", new RocksDBException(message, status));
    }
}
