package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.kv.KvStore;
import io.quorate.kv.StateDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whatever happens to one file, a store reports damage, or opens with a state that it has had. A store with its own log
 * opens with its last state only.
 */
final class DamagedFilesTest {

    @TempDir
    Path scratch;

    private final List<StateDigest> states = new ArrayList<>();
    private int copies;

    /** A store that was restarted twice, so that it has tables, a manifest with edits, and a log. */
    private Path filled(boolean logged) {
        Path directory = scratch.resolve("original");
        for (int run = 0; run < 3; run++) {
            try (KvStore store = Stores.open(directory, logged)) {
                states.add(store.digest());
                Stores.apply(store, Stores.create("b"), Stores.put("b", "run " + run, "v"));
                states.add(store.digest());
                Stores.apply(store, Stores.put(Stores.MAIN, "run " + run, "v"));
                states.add(store.digest());
            }
        }
        return directory;
    }

    private interface Damage {
        void apply(Path file) throws IOException;
    }

    private static Damage rewrite(UnaryOperator<byte[]> change) {
        return file -> Files.write(file, change.apply(Files.readAllBytes(file)));
    }

    private static Map<String, Damage> damages(int size, int places) {
        Map<String, Damage> all = new LinkedHashMap<>();
        all.put("deleted", Files::delete);
        all.put("a directory", file -> {
            Files.delete(file);
            Files.createDirectory(file);
        });
        for (int place = 0; place < places && size > 0; place++) {
            int at = (size - 1) * place / (places - 1);
            all.put("cut at " + at, rewrite(bytes -> Arrays.copyOf(bytes, at)));
            all.put("flipped at " + at, rewrite(bytes -> {
                bytes[at] ^= 0x10;
                return bytes;
            }));
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noDamagedFileGoesUnnoticedOrFailsInAnotherWay(boolean logged) throws IOException {
        Path original = filled(logged);
        List<String> wrong = new ArrayList<>();
        Set<String> kinds = new HashSet<>();
        for (String name : Stores.names(original.resolve("db-1"))) {
            if (!kinds.add(name.replaceAll("\\d", ""))) {
                continue;
            }
            int size = (int) Files.size(original.resolve("db-1").resolve(name));
            int places = Integer.getInteger("quorate.damage.places", name.startsWith("MANIFEST") ? 6 : 2);
            for (Map.Entry<String, Damage> damage : damages(size, places).entrySet()) {
                Path copy = scratch.resolve("copy-" + ++copies);
                Stores.copyTree(original, copy);
                damage.getValue().apply(copy.resolve("db-1").resolve(name));
                problem(copy, logged).ifPresent(problem -> wrong.add(name + " " + damage.getKey() + ": " + problem));
            }
        }
        assertThat(kinds).contains("CURRENT", "MANIFEST-", "OPTIONS-", "IDENTITY", ".sst", ".log");
        assertThat(wrong).isEmpty();
    }

    private Optional<String> problem(Path directory, boolean logged) {
        try (KvStore store = Stores.open(directory, logged)) {
            store.verify();
            StateDigest state = store.digest();
            boolean isRight = logged ? state.equals(states.get(states.size() - 1)) : states.contains(state);
            return isRight ? Optional.empty() : Optional.of("opens with " + state);
        } catch (RuntimeException e) {
            return isDamage(e) ? Optional.empty() : Optional.of(e.toString());
        }
    }

    private static boolean isDamage(Throwable failure) {
        return failure instanceof ConsensusException known && known.error() instanceof ConsensusError.Corrupt;
    }

    /**
     * A start adds the tables from its log to the manifest one family at a time. RocksDB notices a cut between them
     * only if a compaction has removed one of the tables since.
     */
    @Test
    void manifestThatIsShorterThanAfterTheLastStartIsDamage() throws IOException {
        Path database = filled(true).resolve("db-1");
        Path manifest = ManifestCheck.current(database).orElseThrow();
        rewrite(bytes -> Arrays.copyOf(bytes, 600)).apply(manifest);
        List<String> files = Stores.names(database);
        assertThatThrownBy(() -> Stores.open(database.getParent(), true))
                .matches(DamagedFilesTest::isDamage)
                .hasMessageContaining("its manifest has 600 bytes");
        assertThat(Stores.names(database)).isEqualTo(files);
    }

    /** As after a manifest that was cut short: older tables, and then the newest log. */
    @Test
    void aGapBeforeTheLastWriteIsDamage() throws IOException {
        Path directory = scratch.resolve("original");
        Path older = scratch.resolve("older");
        for (int run = 0; run < 3; run++) {
            try (KvStore store = Stores.open(directory, true)) {
                Stores.apply(store, Stores.put(Stores.MAIN, "run " + run, "v"));
            }
            if (run == 0) {
                Stores.copyTree(directory, older);
            }
        }
        List<Path> logs = Stores.files(directory.resolve("db-1"), ".log");
        Path newest = logs.get(logs.size() - 1);
        Files.copy(newest, older.resolve("db-1").resolve(newest.getFileName()));
        assertThatThrownBy(() -> Stores.open(older, true).close())
                .matches(DamagedFilesTest::isDamage)
                .hasMessageContaining("has lost writes before position 3");
    }

    @Test
    void anUnfinishedDatabaseWhoseMarkerIsLostIsDamage() throws IOException {
        Path directory = filled(false);
        Path unfinished = Files.createDirectory(directory.resolve("db-2"));
        assertThatThrownBy(() -> Stores.open(directory, false)).matches(DamagedFilesTest::isDamage);
        NativeDatabase.create(unfinished, RocksTuning.FOR_CHECKPOINTS).close();
        assertThatThrownBy(() -> Stores.open(directory, false)).matches(DamagedFilesTest::isDamage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "db-1"})
    void aFileInPlaceOfADirectoryIsDamage(String name) throws IOException {
        Path directory = filled(false);
        StoreDirectory.deleteTree(directory.resolve(name));
        Files.createFile(directory.resolve(name));
        assertThatThrownBy(() -> Stores.open(directory, false)).matches(DamagedFilesTest::isDamage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST"})
    void theScrubFindsTheLossOfFilesThatOnlyAStartWouldRead(String prefix) throws IOException {
        Path database = filled(false).resolve("db-1");
        try (KvStore store = Stores.open(scratch.resolve("original"), false)) {
            store.scrub();
            for (String name : Stores.names(database)) {
                if (name.startsWith(prefix)) {
                    Files.delete(database.resolve(name));
                }
            }
            assertThatThrownBy(store::scrub).matches(DamagedFilesTest::isDamage);
        }
    }
}
