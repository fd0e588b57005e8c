package io.quorate.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import io.quorate.admin.v1.BackupHeader;
import io.quorate.runtime.backup.BackupInfo;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The runtime has no Protobuf, but its header must stay the message that releases wrote. */
class BackupHeaderTest {

    private static final BackupInfo INFO =
            new BackupInfo("shop", 300, "raft", 1L << 45, 128, Long.MAX_VALUE, "0.3.0", false, 0, "");

    private static final BackupHeader HEADER = BackupHeader.newBuilder()
            .setCluster("shop")
            .setNode(300)
            .setEngine("raft")
            .setPosition(1L << 45)
            .setSize(128)
            .setTimeMillis(Long.MAX_VALUE)
            .setVersion("0.3.0")
            .build();

    @Test
    void theServersHeaderHasTheBytesOfTheMessage() throws IOException {
        assertThat(INFO.encode()).isEqualTo(HEADER.toByteArray());
        assertThat(BackupInfo.decode(HEADER.toByteArray())).isEqualTo(INFO);
    }

    @Test
    void anApplicationsHeaderPassesThroughTheMessage() throws IOException {
        BackupInfo info = new BackupInfo("shop", 1, "paxos", 9, 0, 5, "0.4.0", true, 65_535, "one,two");
        assertThat(BackupInfo.decode(BackupHeader.parseFrom(info.encode()).toByteArray()))
                .isEqualTo(info);
    }

    @Test
    void fieldsOfLaterReleasesAreSkippedAndACutHeaderIsRefused() throws IOException {
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addVarint(-1)
                .addFixed32(1)
                .addFixed64(2)
                .build();
        byte[] later = HEADER.toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(99, field).build())
                .build()
                .toByteArray();
        assertThat(BackupInfo.decode(later)).isEqualTo(INFO);
        assertThatThrownBy(() -> BackupInfo.decode(Arrays.copyOf(later, 4))).isInstanceOf(IOException.class);
    }
}
