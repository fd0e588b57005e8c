package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Logs and snapshots of other releases have these very bytes. */
class RecordsTest {

    private static final String MEMBERS =
            "00000000000000070000000200000001010003613a31000000000002000003623a320003633a33"
                    + "0000000100000001010003613a310000";

    private static final Configuration CONFIGURATION = new Configuration(
            7,
            List.of(Member.voter(NodeId.of(1), "a:1"), new Member(NodeId.of(2), "b:2", "c:3", Member.Role.LEARNER)),
            List.of(Member.voter(NodeId.of(1), "a:1")));

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    @Test
    void theBytesOfEveryRecordStayAsTheyAre() {
        assertThat(hex(Records.entry(3, 2, Entry.Kind.COMMAND, Bytes.utf8("hi"))))
                .isEqualTo("0100000000000000030000000000000002006869");
        assertThat(hex(Records.hardState(new HardState(5, Optional.of(NodeId.of(2)), 3))))
                .isEqualTo("020000000000000005000000020000000000000003");
        assertThat(hex(Records.beginning(9, 4))).isEqualTo("0300000000000000090000000000000004");
        assertThat(hex(Records.bootstrap(CONFIGURATION))).isEqualTo("04" + MEMBERS);
    }

    @Test
    void theBytesOfASnapshotHeaderStayAsTheyAre() {
        assertThat(hex(new SnapshotHeader(4, CONFIGURATION).encode())).isEqualTo("0000000000000004" + MEMBERS);
    }
}
