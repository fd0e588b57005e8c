package io.quorate.testgroup;

import static io.quorate.testgroup.Stages.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.NodeId;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RocksTest {

    static final class Keys extends TransactionalStateMachine<String, Long, KeyValues> {
        Keys(Path folder) throws IOException {
            super(RocksStore.open(folder), Codec.STRING, Codec.LONG);
        }

        @Override
        protected Long execute(KeyValues store, String key) {
            store.put(Bytes.utf8(key), Bytes.EMPTY);
            return store.withPrefix(Bytes.utf8("k")).count();
        }
    }

    @Test
    void aReplicaBehindTheOthersSnapshotsCatchesUp() {
        try (var group = TestGroup.onDisk(Keys::new).engine("raft", Map.of("kept_entries", "0"))) {
            NodeId behind = group.followers().getFirst();
            group.stop(behind);
            join(group.client().submit("k1"));
            group.snapshot(group.leader());

            group.restart(behind);

            assertThat(group.<Optional<Bytes>>read(behind, keys -> keys.query(store -> store.get(Bytes.utf8("k1")))))
                    .isPresent();
        }
    }
}
