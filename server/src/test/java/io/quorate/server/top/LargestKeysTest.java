package io.quorate.server.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.server.thread.ManualScheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class LargestKeysTest {

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final Keys keys = new Keys();
    private final LargestKeys scan = new LargestKeys(keys, () -> keys.version, scheduler);

    /** Has one key on each page, which takes 10 ms to read. The key in the middle is the largest. */
    private final class Keys implements StoredKeys {
        long version;
        int pages = 5;
        int reads;
        boolean fails;

        @Override
        public CompletionStage<Long> count() {
            return CompletableFuture.completedFuture((long) pages);
        }

        @Override
        public CompletionStage<Page> page(Bytes cursor) {
            reads++;
            if (fails) {
                throw new IllegalStateException("closed");
            }
            int at = cursor.isEmpty() ? 0 : Integer.parseInt(cursor.toUtf8());
            Size size = new Size(new KeyName("", Bytes.utf8("k" + at)), pages - Math.abs(at - pages / 2), "");
            CompletableFuture<Page> page = new CompletableFuture<>();
            scheduler.after(
                    10,
                    () -> page.complete(new Page(
                            List.of(size),
                            Optional.of(Bytes.utf8("" + (at + 1))).filter(next -> at + 1 < pages))));
            return page;
        }
    }

    private void ask(long thenMillis) {
        scan.refresh();
        scheduler.advance(thenMillis);
    }

    private String largest() {
        return scan.found().largest().get(0).name().text();
    }

    @Test
    void readsAgainOnlyWhenAskedAfterAChange() {
        ask(10_000);
        ask(10_000);
        assertThat(keys.reads).isEqualTo(5);
        assertThat(largest()).isEqualTo("k2");
        assertThat(scan.found().ageNanos()).hasValue(0);

        keys.version++;
        keys.pages = 3;
        scheduler.advance(10_000);
        assertThat(keys.reads).isEqualTo(5);
        assertThat(scan.found().ageNanos().orElseThrow()).isPositive();
        ask(10_000);
        assertThat(largest()).isEqualTo("k1");
    }

    @Test
    void longScanPausesBetweenPagesAndWaitsForTheNextQuestion() {
        keys.pages = 1_000;
        ask(600_000);
        assertThat(keys.reads).isBetween(750, 800);
        assertThat(scan.found().ageNanos()).isEmpty();

        ask(600_000);
        assertThat(keys.reads).isEqualTo(1_000);
        assertThat(scan.found().largest()).hasSize(LargestKeys.KEYS_MAX);
        assertThat(largest()).isEqualTo("k500");
    }

    @Test
    void failedPageIsReadAgainAtTheNextQuestion() {
        keys.fails = true;
        ask(10_000);
        assertThat(keys.reads).isEqualTo(1);

        keys.fails = false;
        ask(10_000);
        assertThat(scan.found().scanned()).isEqualTo(5);
    }
}
