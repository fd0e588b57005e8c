package io.quorate.runtime.generation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.MemoryStorageProvider;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytes that a change of engines leaves on disks stay readable. */
class StoredFormatsTest {
    private static final String MARK = "00f75365616c1db36ac60489";
    private static final String NOTE = "010000000200057061786f7300000001000671756f72756d00086d616a6f7269"
            + "7479000000000000000100000001000000010001610001620100000000000000"
            + "0900000000000000070000000000000003000000000000000500047261667400"
            + "000000";
    private static final String CLOSE =
            "0100057061786f7300000001000671756f72756d00086d616a6f726974790000" + "000100000001";
    private static final String OPEN =
            "0200000000000000080000000100000001000161000162010000000000000003" + "0000000000000005";
    private static final NodeId NODE = NodeId.of(1);
    private static final List<Member> MEMBERS = List.of(new Member(NODE, "a", "b", Member.Role.VOTER));
    private static final Map<String, String> SETTINGS = Map.of("quorum", "majority");

    @Test
    void sealsAreRead() {
        assertThat(seal(CLOSE)).isEqualTo(new Seal.Close("paxos", SETTINGS, List.of(NODE)));
        assertThat(seal(OPEN)).isEqualTo(new Seal.Open(8, MEMBERS, 3, 5));
        assertThat(seal("0300000000000000080003776879")).isEqualTo(new Seal.Reopen(8, "why"));
        assertThat(seal("05" + OPEN.substring(2) + "0000000000000063"))
                .isEqualTo(new Seal.Resume(new Seal.Open(8, MEMBERS, 3, 5), 99));
        assertThat(seal("04")).isEqualTo(new Seal.Blank());
    }

    @Test
    void chainIsReadFromItsMetadataRecord(@TempDir Path folder) {
        MemoryStorageProvider storages = new MemoryStorageProvider();
        try (Storage storage = storages.open(
                new StorageContext(new ClusterId("formats"), NODE, "raft", folder, Settings.defaults(storages)))) {
            storage.putNote(1 << 30, bytes(NOTE));
            GenerationStorage stores = new GenerationStorage(storage, 0);

            assertThat(GenerationChain.read(stores))
                    .contains(GenerationChain.from(
                            new Generation(2, "paxos", SETTINGS, new Membership(1, MEMBERS), 9, 7, 3, 5, "raft")));
            assertThat(stores.of(2)).isEqualTo(131_072);
        }
    }

    private static Seal seal(String hex) {
        Bytes command = bytes(MARK + hex);
        assertThat(Seal.isSeal(command)).isTrue();
        return Seal.decode(command);
    }

    private static Bytes bytes(String hex) {
        return Bytes.wrap(HexFormat.of().parseHex(hex));
    }
}
