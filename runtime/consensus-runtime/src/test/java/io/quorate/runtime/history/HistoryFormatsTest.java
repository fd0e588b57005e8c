package io.quorate.runtime.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.runtime.history.History.NodeStorage;
import io.quorate.runtime.host.BootTokens;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes of a history stay readable, on disks and between nodes. */
class HistoryFormatsTest {
    private static final String HISTORY = "0007464f554e444544"
            + "00000000000000010000000000000002"
            + "000000010000000100026131000001"
            + "0000000000000009"
            + "000171"
            + "000000010000000100000000000000010000000000000002";
    private static final String RECORD = "0101" + HISTORY + "00" + "000137" + "000138" + "000000010000000100000001";
    private static final String HELLO_HEAD = "0000000100000000000000010000000000000002"
            + "00000000000000030000000000000004"
            + "00000000000000050000000000000006"
            + "0002613101";

    private static final List<NodeId> VOTERS = List.of(NodeId.of(1));
    private static final NodeStorage STORAGE = new NodeStorage(NodeId.of(1), new UUID(1, 2));
    private static final GroupSettings SETTINGS = new GroupSettings("q");
    private static final History FOUNDED = History.of(
                    History.Origin.FOUNDED, GateRig.voters("a", 1), 9, List.of(STORAGE))
            .with(SETTINGS);

    private static Bytes bytes(String hex) {
        return Bytes.wrap(HexFormat.of().parseHex(hex));
    }

    private static HistoryRecord read(Bytes note) {
        return HistoryRecord.read(key -> Optional.of(note).filter(_ -> key == 0x4003_0000));
    }

    private static Hello hello(Hello.Standing standing) {
        return new Hello(STORAGE, new UUID(3, 4), new UUID(5, 6), "a1", true, standing);
    }

    @Test
    void theRecordIsStoredAsItWas() {
        HistoryRecord record =
                new HistoryRecord(Optional.of(FOUNDED), false, Optional.of("7"), Optional.of("8"), List.of(VOTERS));

        assertThat(record.encode()).isEqualTo(bytes(RECORD));
        assertThat(read(bytes(RECORD))).isEqualTo(record);
    }

    @Test
    void hellosAreSentAsTheyWereAndMayGrow() {
        Hello belongs = hello(new Hello.Belongs(FOUNDED, true, true, false, true));
        Hello fresh = hello(new Hello.Fresh(VOTERS, 9, SETTINGS, true));

        assertThat(belongs.encode()).isEqualTo(bytes(HELLO_HEAD + "01" + HISTORY + "01010001"));
        assertThat(fresh.encode())
                .isEqualTo(bytes(HELLO_HEAD + "00" + "0000000100000001" + "000000000000000900017101"));
        assertThat(Hello.decode(bytes(belongs.encode().toHex() + "ffff"))).isEqualTo(belongs);
        assertThat(Hello.decode(fresh.encode())).isEqualTo(fresh);
    }

    @Test
    void everyTruncationIsRefused() {
        Bytes record = bytes(RECORD);
        Bytes hello = hello(new Hello.Belongs(FOUNDED, true, true, false, true)).encode();
        for (int size = 0; size < record.size(); size++) {
            Bytes cut = record.slice(0, size);
            assertThatThrownBy(() -> read(cut)).isInstanceOf(ConsensusException.class);
        }
        for (int size = 0; size < hello.size(); size++) {
            Bytes cut = hello.slice(0, size);
            assertThatThrownBy(() -> Hello.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aTokenIsNoRandomIncarnation() {
        UUID boot = UUID.fromString("424f4f54-1234-4abc-8def-0123456789ab");

        assertThat(BootTokens.isToken(boot)).isFalse();
        assertThat(BootTokens.of(boot)).hasToString("424f4f54-507b-85e8-8def-0123456789ab");
        assertThat(BootTokens.isToken(BootTokens.of(boot))).isTrue();
    }
}
