package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class ReadErrorTest {

    @Test
    void aFailedReadOfATableIsDamage() {
        assertThat(failure("While pread offset 0 len 53: kv/000009.sst: Input/output error"))
                .isInstanceOf(DamagedDatabaseException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "While fdatasync: kv/000009.sst: Input/output error",
                "While appending to file: kv/000009.sst: Input/output error",
                "While open a file for random read: kv/000009.sst: Too many open files"
            })
    void otherErrorsAreNot(String message) {
        assertThat(failure(message)).isExactlyInstanceOf(IOException.class);
    }

    private static IOException failure(String message) {
        Status status = new Status(Status.Code.IOError, Status.SubCode.None, message);
        return NativeDatabase.failure(
                Path.of("kv"), "fails", new RocksDBException(message, status));
    }
}
