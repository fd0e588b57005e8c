package io.quorate.kv.resp.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.resp.DecodingClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TallyTest implements PlainTarget {
    private final Tally tally = new Tally(this);
    private final List<String> warnings = new ArrayList<>();
    private final List<String> progress = new ArrayList<>();

    @Test
    void theNameOfAKeyInAWarningCanBeTypedAgain() {
        byte[] all = new byte[128];
        for (int first : List.of(0, 128)) {
            for (int i = 0; i < all.length; i++) {
                all[i] = (byte) (first + i);
            }
            tally.skipped(0, Bytes.wrap(all), Tally.Reason.EXISTS, "it exists");
            String warning = warnings.remove(0);
            String quoted = warning.substring(warning.indexOf('"'), warning.lastIndexOf('"') + 1);

            assertThat(warning).matches("[ -~]+");
            TestFrontEnd.Peer client = new TestFrontEnd().connect();
            assertThat(client.ask("set " + quoted + " v", "eval \"return {redis.call('keys', '*')[1]:byte(1, -1)}\" 0"))
                    .isEqualTo(IntStream.range(first, first + all.length)
                            .mapToObj(i -> " :" + i)
                            .collect(Collectors.joining("", "+OK *128", "")));
        }
    }

    @Test
    void theResultListsAThousandKeysAndTheWarningsNameAll() {
        for (int i = 0; i < 1_200; i++) {
            tally.skipped(0, Text.bytes("key" + i), Tally.Reason.EXISTS, "it exists");
        }

        MigrationResult result = tally.result();

        assertThat(result.isComplete()).isFalse();
        assertThat(result.fields().get("skippedKeys")).isEqualTo(1_200L);
        assertThat(DecodingClient.elements(result.fields().get("skipped"))).hasSize(1_000);
        assertThat(warnings).hasSize(1_200);
    }

    @Test
    void aSourceThatChangesDuringTheCopyStillGivesACompleteResult() {
        tally.expect(2);
        tally.copied();
        tally.vanished();
        tally.copied();

        assertThat(progress).containsExactly("1/2", "2/2", "3/3");
        assertThat(tally.result().isComplete()).isTrue();
    }

    @Override
    public CompletableFuture<Bytes> call(ProgramCall call) {
        throw new AssertionError("a tally only counts");
    }

    @Override
    public void showProgress(long keys, long total) {
        progress.add(keys + "/" + total);
    }

    @Override
    public void warn(String text) {
        warnings.add(text);
    }
}
