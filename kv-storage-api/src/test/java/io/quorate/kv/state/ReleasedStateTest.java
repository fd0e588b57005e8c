package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random commands have the same outcomes and lead to the same stored state, batch by batch, as in b3a0566. Replicas of
 * that version are members of the same groups, and compare their digests.
 */
class ReleasedStateTest {

    private static final KeptWindow WINDOW = new KeptWindow(40, 12_000);
    private static final int BATCHES = 250;

    @ParameterizedTest
    @CsvSource({
        "1, 7b8b78b511a534c7d4e1dc22164851da",
        "2, 6b90c8f0508dadf251d92701cbb9b3b0",
        "3, d2235625ef2aaaea2b62ec0487cfd0a4",
        "4, 7552e47e2bcfe09c1b9ad01ec098a401",
        "5, f6c76baa3e6ad2723a858cdb182aee00",
        "6, f47186df1b6167586bcc8ab10201cad9",
        "7, 20a5587154c467f71ae0a1692cade82f",
        "8, 3995444e14cefc8bfe311bfaeeba5033",
    })
    void outcomesAndStatesAreThoseOfTheReleasedVersion(long seed, String expected) throws IOException {
        assertThat(chain(seed, MemoryStores::open)).isEqualTo(expected);
        assertThat(chain(seed, () -> MemoryStores.packing(MemoryStores.open())))
                .as("with packs")
                .isEqualTo(expected);
    }

    /** A hash of all outcomes and of the state after each batch. */
    static String chain(long seed, Supplier<KvStore> stores) throws IOException {
        MessageDigest hash = sha256();
        RandomCommands random = new RandomCommands(seed);
        KvStore store = stores.get();
        VersionedStore versions = new VersionedStore(store, WINDOW);
        for (int i = 0; i < BATCHES; i++) {
            List<PositionedCommand> commands = random.next(i % 10 == 0 ? 60 : 8);
            for (KvOutcome outcome : versions.apply(commands)) {
                hash.update(KvOperationCodec.encode(outcome).toByteArray());
            }
            hash.update(versions.digest().hash().toByteArray());
            if (random.once(20)) {
                versions = new VersionedStore(store, WINDOW);
            } else if (random.once(20)) {
                store = copyOf(store, stores.get());
                versions = new VersionedStore(store, WINDOW);
            }
        }
        return Bytes.wrap(hash.digest()).slice(0, 16).toHex();
    }

    /** A store that was restored from a snapshot, over another state. */
    private static KvStore copyOf(KvStore source, KvStore store) throws IOException {
        VersionedStore copy = new VersionedStore(store, WINDOW);
        copy.apply(new RandomCommands(0).next(50));
        copy.restore(source.appliedPosition(), MemoryStores.snapshotOf(source));
        return store;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
