package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.etcd.program.WrittenEvents;
import io.quorate.kv.program.TableListener;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the simulated worlds cannot show: the watch loop acts between the steps of an apply. */
class AppliedEventsTest implements TableListener {
    private final VirtualNode node = new VirtualNode();
    private final AppliedEvents applied = new AppliedEvents();
    private WrittenEvents written;
    private Runnable whileReadingPrevious = () -> {};

    AppliedEventsTest() {
        node.listen(EtcdProgram.NAME, this);
        watch("a");
    }

    @Override
    public Optional<String> table() {
        return Optional.of(WrittenEvents.TABLE);
    }

    @Override
    public void onRows(List<KvEntry> rows, Function<Bytes, Optional<Bytes>> stored) {
        written = new WrittenEvents(rows, key -> {
            whileReadingPrevious.run();
            return stored.apply(key);
        });
    }

    @Override
    public void onEvents(long version, List<Bytes> events) {
        applied.add(written, Summary.decode(events.get(0)));
    }

    @Override
    public void onGap(long version) {}

    private void watch(String... keys) {
        applied.setInterest(new AppliedEvents.Interest(
                Stream.of(keys).map(Bytes::utf8).map(KeySpan::of).toList(), true));
    }

    private Optional<List<Long>> take(long from, long through) {
        return applied.take(from, through)
                .map(page -> page.changes().stream()
                        .map(change -> change.entry().modRevision())
                        .toList());
    }

    @Test
    void aRevisionIsNotTakenBeforeItIsPublished() {
        long first = node.put("a", "1");
        node.put("a", "2");

        assertThat(take(first, first)).contains(List.of(first));
        assertThat(take(first + 1, first)).isEmpty();
        assertThat(take(first + 1, first + 1)).contains(List.of(first + 1));
    }

    @Test
    void eventsThatWereChosenForOtherWatchersAreLeftToTheStore() {
        long before = node.put("b", "1");
        watch("a", "b");
        assertThat(take(before, before)).isEmpty();

        node.put("a", "1");
        whileReadingPrevious = () -> watch("a", "b", "c");
        long during = node.put("a", "2");
        assertThat(take(during, during)).isEmpty();
    }

    @Test
    void aLargeRunAndALongBacklogAreLeftToTheStore() {
        long large = node.put("a", "v".repeat(1 << 20));
        assertThat(take(large, large)).isEmpty();

        watch("b");
        long first = node.put("b", "");
        IntStream.range(0, 20).forEach(i -> node.put("b", "v".repeat(100_000)));
        assertThat(take(first, first + 20)).isEmpty();
        assertThat(take(first + 20, first + 20)).contains(List.of(first + 20));
    }
}
