package io.quorate.runtime.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RepairCodecTest {

    private static final String TWO = "0000000000000002";
    private static final String THREE = "0000000000000003";
    private static final Bytes A = Bytes.utf8("a");

    private static final Map<RepairMessage, String> MESSAGES = Map.of(
            new RepairMessage.Search(1, 2, 3, List.of(new RepairMessage.Run(2, 3, 2))),
                    "0000000101" + TWO + THREE + "00000001" + TWO + THREE + TWO,
            new RepairMessage.Found(1, 2, 3, Optional.of(new SnapshotInfo(2, A, 3, 4)), new TreeMap<>()),
                    "0000000102" + TWO + THREE + "01" + TWO + "0000000161" + THREE + "0000000400000000",
            new RepairMessage.Found(1, 2, 3, Optional.empty(), new TreeMap<>(Map.of(new CommandId(2, 3), A))),
                    "0000000102" + TWO + THREE + "0000000001" + TWO + THREE + "0000000161",
            new RepairMessage.Fetch(1, 2, 3), "0000000103" + TWO + THREE,
            new RepairMessage.Chunk(1, 2, 3, A), "0000000104" + TWO + THREE + "0000000161");

    @Test
    void messagesKeepTheirBytes() {
        MESSAGES.forEach((message, hex) -> {
            assertThat(RepairCodec.encode(message).toHex()).isEqualTo(hex);
            assertThat(RepairCodec.decode(RepairCodec.encode(message))).contains(message);
        });
    }

    @Test
    void aMessageWithTooFewOrTooManyBytesIsNone() {
        for (RepairMessage message : MESSAGES.keySet()) {
            Bytes bytes = RepairCodec.encode(message);
            assertThat(RepairCodec.decode(bytes.concat(A))).isEmpty();
            for (int size = 0; size < bytes.size(); size++) {
                assertThat(RepairCodec.decode(bytes.slice(0, size))).isEmpty();
            }
        }
    }
}
