package io.quorate.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.testing.Checkout;
import io.quorate.testing.soak.Soak;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * A parser under test. The rule: every input gives a result or a clean refusal, within a cap on time and memory. Each
 * build replays the seeds and the {@link Corpus}; with {@code quorate.fuzz.seconds}, Jazzer {@link Search searches} on
 * from them.
 */
@Tag("slow")
public abstract class FuzzTarget {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Valid inputs, made by the product's own encoders. */
    protected abstract List<byte[]> seeds() throws Exception;

    /**
     * Parses on the calling thread, and catches only the refusal that the parser documents.
     *
     * @return whether the input gave a result
     */
    protected abstract boolean parse(byte[] input) throws Exception;

    /** Words that the search inserts into inputs. */
    protected List<String> dictionary() {
        return List.of();
    }

    protected int inputBytesMax() {
        return 4096;
    }

    /** The cap on all that one input allocates, garbage included. */
    protected long allocatedBytesMax() {
        return 32 << 20;
    }

    /** The cap on the processor time of one input, to which a pause of the machine does not add. */
    protected Duration timeMax() {
        return Duration.ofSeconds(5);
    }

    @Test
    final void seedsGiveResults() throws Exception {
        List<byte[]> seeds = seeds();
        assertThat(seeds).isNotEmpty();
        assertThat(new Replay(this).refusedOf(seeds))
                .as("refused seeds, in Base64")
                .isEmpty();
    }

    @Test
    final void keptInputsGiveResultsOrCleanRefusals() throws Exception {
        new Replay(this).refusedOf(Corpus.of(getClass()).inputs());
    }

    @Test
    @Tag("soak")
    @Tag(Soak.FUZZ_TAG)
    final void searchFindsNothing(TestReporter reporter) throws Exception {
        Search search = new Search(this, 20, reporter);
        String input = System.getProperty(Soak.FUZZ_INPUT);
        if (input == null) {
            search.run(Integer.getInteger(Soak.FUZZ_SECONDS));
        } else {
            search.repeat(Checkout.root().resolve(input));
        }
    }

    final boolean parseWithinCaps(byte[] input) throws Exception {
        Cost cost = measure(input);
        if (cost.bytes > allocatedBytesMax() || cost.nanos > timeMax().toNanos()) {
            // The first input to reach some code also pays for loading its classes.
            cost = measure(input);
            assertThat(cost.bytes).as("allocated bytes").isLessThanOrEqualTo(allocatedBytesMax());
            assertThat(Duration.ofNanos(cost.nanos)).as("processor time").isLessThanOrEqualTo(timeMax());
        }
        return cost.hasResult;
    }

    private record Cost(boolean hasResult, long bytes, long nanos) {}

    private Cost measure(byte[] input) throws Exception {
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        boolean hasResult = parse(input.clone());
        return new Cost(
                hasResult, THREADS.getCurrentThreadAllocatedBytes() - bytes, THREADS.getCurrentThreadCpuTime() - nanos);
    }
}
