package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.sim.OtherJvm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A seed is all that a world depends on, in every JVM. */
@Tag("slow")
class RaftReplayTest {

    private static final long FIRST = 100_000;
    private static final int WORLDS = Integer.getInteger("quorate.replay.worlds", 8);

    @Test
    void aSeedMakesTheSameWorldTwiceAndInAnotherJvm() throws Exception {
        List<String> here = hashes(FIRST, WORLDS);
        assertThat(here).doesNotHaveDuplicates();
        assertThat(hashes(FIRST, WORLDS)).isEqualTo(here);
        assertThat(hashesInAnotherJvm()).isEqualTo(here);
    }

    /** Prints the hashes of the worlds of {@code args[1]} seeds from {@code args[0]} on. */
    public static void main(String[] args) {
        hashes(Long.parseLong(args[0]), Integer.parseInt(args[1])).forEach(System.out::println);
    }

    private static List<String> hashes(long first, int count) {
        List<String> hashes = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            hashes.add(Long.toHexString(RaftSimulation.of(seed).run(seed).hash()));
        }
        return hashes;
    }

    private static List<String> hashesInAnotherJvm() throws IOException, InterruptedException {
        return OtherJvm.run(RaftReplayTest.class, Long.toString(FIRST), Integer.toString(WORLDS));
    }
}
