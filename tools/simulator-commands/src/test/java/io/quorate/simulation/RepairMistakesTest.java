package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The simulator finds mistakes in the repair of damaged storage. */
@Tag("slow")
class RepairMistakesTest {

    private static final int WORLDS = Integer.getInteger("quorate.planted.worlds", 26);

    /** The rarest mistake can take more than a thousand worlds. */
    private static final MistakeSearch SEARCH = new MistakeSearch(RepairMistakesTest.class, Path.of(""), 10_000);

    private static final String STORAGE = "runtime/storage/";
    private static final String REPAIR = "runtime/repair/";
    private static final String RAFT = "raft/core/RaftLogFormat";
    private static final String PAXOS = "paxos/core/PaxosLogFormat";

    static final List<PlantedMistake> MISTAKES = List.of(
            in(STORAGE + "damage/LogSurvey", "the outlines count as complete after a crash")
                    .was("!stored.upperBound().isClosed() || !stored.mark().equals(end)")
                    .is("false")
                    .soakOnly(),
            in(STORAGE + "damage/LogRewrite", "the new log counts before it is synced")
                    .was("segment.sync();")
                    .is(""),
            in(STORAGE + "DamagedStorage", "the new log is numbered from 1")
                    .was("Math.max(1, lastLsn(log) - records.size() + 1)")
                    .is("1")
                    .soakOnly(),
            in(STORAGE + "damage/MetadataCopies", "the copy of a metadata record is not kept up to date")
                    .was("AtomicFile.write(disk, PREFIX + name, content.duplicate());")
                    .is("")
                    .soakOnly(),
            in(STORAGE + "damage/RedundantFiles", "a lost snapshot goes unnoticed")
                    .was("headers.restore();")
                    .is("")
                    .soakOnly(),
            in(REPAIR + "RepairPlan", "a lost command stays empty")
                    .was("return Bytes.wrap(bytes);")
                    .is("return Bytes.EMPTY;"),
            in(REPAIR + "PeerSearch", "an older snapshot is taken")
                    .was("offer.position() >= plan.snapshotMin()")
                    .is("true")
                    .soakOnly(),
            in(REPAIR + "Scrubber", "no peer takes the snapshot that is needed")
                    .was("engine -> reachSnapshotAt(search.snapshotMin(), engine, search.log())")
                    .is("engine -> {}"),
            in(RAFT, "the entries after the snapshot are dropped")
                    .was("last == null || last.term() == term")
                    .is("false")
                    .soakOnly(),
            in(RAFT, "the oldest term and vote count")
                    .was("state = hardState;")
                    .is("state = state.bootCount() == 0 ? hardState : state;"),
            in(PAXOS, "the promise is forgotten")
                    .was("Records.checkpoint(replay.promised,")
                    .is("Records.checkpoint(0,"),
            in(PAXOS, "accepted values are dropped")
                    .was("!kept.isEmpty()")
                    .is("false")
                    .soakOnly());

    @Test
    @Seeded
    void theRepairAsItIsKeepsEveryRuleInTheSameWorlds(Seeds seeds) {
        seeds.each(
                WORLDS,
                seed -> assertThat(RepairWorlds.brokenRule(seed))
                        .as("seed " + seed)
                        .isEmpty());
    }

    @ParameterizedTest
    @FieldSource("MISTAKES")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, RepairWorlds.class);
    }
}
