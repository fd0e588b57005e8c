package io.quorate.runtime.generation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.LogFormat;
import io.quorate.api.NodeId;
import io.quorate.api.RecordSummary;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.WalStorageProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SurvivingCommandsTest {

    /** A record is the text {@code position:epoch:command}, with a dash for a no-op. */
    private static final class TextFormat implements LogFormat {
        @Override
        public Bytes substitute(Bytes record, Substitution substitution) {
            String[] parts = record.toUtf8().split(":", -1);
            if (parts[2].equals("-")) {
                return record;
            }
            return Bytes.utf8(parts[0] + ":" + parts[1] + ":")
                    .concat(substitution.of(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Bytes.utf8(parts[2])));
        }

        @Override
        public Entries entries(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
            SortedMap<Long, Long> epochs = new TreeMap<>();
            outlines.stream()
                    .map(SurvivingCommandsTest::summary)
                    .forEach(each -> epochs.put(each.lastPosition(), each.epoch()));
            return new Entries(epochs, 0);
        }

        @Override
        public List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
            return outlines;
        }
    }

    @TempDir
    Path directory;

    private final SurvivingCommands commands = new SurvivingCommands(new TextFormat(), SurvivingCommandsTest::summary);
    private final List<Storage> storages = new ArrayList<>();

    private static RecordSummary summary(Bytes record) {
        String[] parts = record.toUtf8().split(":", -1);
        long position = Long.parseLong(parts[0]);
        return new RecordSummary("entry", position, position, Long.parseLong(parts[1]));
    }

    @AfterEach
    void closeStorages() {
        storages.forEach(Storage::close);
    }

    private void survivor(String... records) {
        survivor(0, records);
    }

    private void survivor(long applied, String... records) {
        WalStorageProvider provider = new WalStorageProvider();
        NodeId node = NodeId.of(storages.size() + 1);
        StorageContext context = new StorageContext(
                new ClusterId("c"), node, "text", directory.resolve("" + node), Settings.defaults(provider));
        try (Storage storage = provider.open(context);
                ReplicaLog log = storage.openLog(0, GenerationStorage.IGNORED)) {
            log.replay((lsn, record) -> {});
            log.append(Stream.of(records).map(Bytes::utf8).toList());
        }
        Storage storage = provider.openForTrial(context);
        storages.add(storage);
        commands.add(storage.openLog(0, GenerationStorage.IGNORED), Optional.empty(), applied);
    }

    private List<String> after(long position) {
        List<String> found = new ArrayList<>();
        commands.forEachBatch(
                position,
                Long.MAX_VALUE,
                batch -> batch.forEach(each -> found.add(each.command().toUtf8())));
        return found;
    }

    @Test
    void eachPositionGetsTheCommandOfTheHighestEpochInAnyLog() {
        survivor("1:1:a", "2:1:stale", "4:1:d");
        survivor("1:1:a", "2:2:b", "3:2:c");
        survivor("2:1:stale");
        commands.chooseByEpoch(0);
        assertThat(after(1)).containsExactly("b", "c", "d");
    }

    @Test
    void anEngineThatDecidesInOrderHasOverwrittenTheTailOfAnEarlierLeader() {
        survivor("1:1:a", "2:1:stale", "3:1:stale");
        survivor("1:1:a", "2:2:b");
        commands.chooseByRecency(0);
        assertThat(after(0)).containsExactly("a", "b");
    }

    @Test
    void commandsOfAnOldEpochCountIfALaterLeaderHasBuiltOnThem() {
        survivor("1:2:a", "2:2:b", "3:4:c");
        survivor("1:3:stale");
        commands.chooseByRecency(0);

        assertThat(after(0)).containsExactly("a", "b", "c");
    }

    @Test
    void aNoOpOfAHigherEpochDisplacesACommand() {
        survivor("1:1:a", "2:1:stale");
        survivor("1:1:a", "2:2:-", "3:2:c");
        commands.chooseByEpoch(0);
        assertThat(after(0)).containsExactly("a", "c");
        assertThat(commands.endOfRunAfter(0)).isEqualTo(3);
    }

    @Test
    void aLogThatAgreesWithTheNewestOneSuppliesWhatThatHasDropped() {
        survivor("1:1:a", "2:1:b", "3:1:c", "4:1:stale");
        survivor("3:1:c", "4:2:d");
        commands.chooseByRecency(4);
        assertThat(after(0)).containsExactly("a", "b", "c", "d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatAStaleNodeHasNotAppliedIsAGapOnceTheGroupHasDecidedIt(boolean isInOrder) {
        survivor(1, "1:1:a", "2:1:stale", "3:1:stale");
        survivor(5, "4:2:d", "5:2:e");
        if (isInOrder) {
            commands.chooseByRecency(5);
        } else {
            commands.chooseByEpoch(5);
        }
        assertThat(commands.endOfRunAfter(0)).isEqualTo(1);
        assertThat(commands.endOfRunAfter(3)).isEqualTo(5);
    }

    @Test
    void theOnlyLogOfAnEndedGenerationCountsAsFarAsItIsApplied() {
        survivor(1, "1:1:a", "2:1:stale");
        commands.chooseByRecency(Long.MAX_VALUE);
        assertThat(after(0)).containsExactly("a");
    }
}
