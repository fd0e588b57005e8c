package io.quorate.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.testing.soak.Soak;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Plants each kind of fault in a small parser, and sees the replay or the search find it. */
@Tag("slow")
class HarnessTest {

    private static final int REFUSES = 1;
    private static final int THROWS = 0x51c7_03e9;
    private static final int ALLOCATES = 3;
    private static final int RECURSES = 4;
    private static final int LOOPS = 5;

    @Test
    void refusalsAreReported() throws InterruptedException {
        assertThat(replay(REFUSES)).containsExactly("AAAAAQ==");
    }

    @Test
    void anExceptionFailsTheReplayAndNamesTheInput() {
        assertThatThrownBy(() -> replay(THROWS))
                .hasMessageEndingWith("UccD6Q==")
                .hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void aLargeAllocationFailsTheReplay() {
        assertThatThrownBy(() -> replay(ALLOCATES)).cause().hasMessageContaining("allocated bytes");
    }

    @Test
    void anEndlessRecursionFailsTheReplay() {
        assertThatThrownBy(() -> replay(RECURSES)).hasCauseInstanceOf(StackOverflowError.class);
    }

    @Test
    void anEndlessLoopFailsTheReplay() {
        FuzzTarget impatient = new Faulty() {
            @Override
            protected Duration timeMax() {
                return Duration.ofMillis(50);
            }
        };
        assertThatThrownBy(() -> new Replay(impatient).refusedOf(List.of(input(LOOPS))))
                .cause()
                .hasMessage("the parser does not end");
    }

    @Test
    void aTimeoutOfJazzerIsAFindingOnlyIfTheInputBreaksTheRuleAgain(@TempDir Path folder) throws Exception {
        List<Map<String, String>> reported = new ArrayList<>();
        Search search = new Search(new Faulty(), 1, reported::add);
        Path input = folder.resolve("timeout-1");
        Path log = Files.writeString(folder.resolve("log"), "#10\tINITED\n#25\tNEW\nTest unit written to " + input);

        Files.write(input, input(0));
        search.judge(70, log);
        assertThat(reported).containsExactly(Map.of(Soak.FUZZ_TRIED, "15"));

        Files.write(input, input(ALLOCATES));
        assertThatThrownBy(() -> search.judge(70, log)).hasMessageContaining("timeout-1");
        assertThat(reported).contains(Map.of(Soak.FUZZ_FINDING, input.toString()));
    }

    @Test
    @Tag("soak")
    void theSearchFindsAFaultBehindAMagicNumber(TestReporter reporter) {
        assertThatThrownBy(() -> new Search(new Guarded(), 1, reporter).run(600))
                .hasMessageContaining("IllegalStateException: planted");
    }

    private static List<String> replay(int fault) throws InterruptedException {
        return new Replay(new Faulty()).refusedOf(List.of(input(0), input(fault)));
    }

    private static byte[] input(int number) {
        return ByteBuffer.allocate(4).putInt(number).array();
    }

    private static class Guarded extends FuzzTarget {

        @Override
        protected List<byte[]> seeds() {
            return List.of(input(0));
        }

        @Override
        protected boolean parse(byte[] input) {
            if (input.length >= 4 && ByteBuffer.wrap(input).getInt() == THROWS) {
                throw new IllegalStateException("planted");
            }
            return true;
        }
    }

    private static class Faulty extends Guarded {

        @Override
        protected boolean parse(byte[] input) {
            return switch (ByteBuffer.wrap(input).getInt()) {
                case REFUSES -> false;
                case ALLOCATES ->
                    ByteBuffer.allocate((int) allocatedBytesMax() + 1).hasArray();
                case RECURSES -> !parse(input);
                case LOOPS -> spinsUntilInterrupted();
                default -> super.parse(input);
            };
        }

        private static boolean spinsUntilInterrupted() {
            while (!Thread.interrupted()) {
                Thread.onSpinWait();
            }
            return true;
        }
    }
}
