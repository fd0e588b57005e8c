package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.Backups;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** XADD generates no id again after a backup was restored. */
class RestoredStreamsTest {

    private final ProgramClient old = new ProgramClient(new FakeNode());

    private ProgramClient restoredAfter(int seconds) throws IOException {
        return new ProgramClient(Backups.restoredAfter(old.node, seconds));
    }

    @ParameterizedTest
    @CsvSource({"saved, *", "saved, 9000000000000-*", "unsaved, *", "unsaved, 5-*"})
    void generatedIdsGrowThroughRestores(String key, String pattern) throws IOException {
        old.bulk("xadd", "saved", "9000000000000-7", "f", "v");
        List<StreamId> ids = new ArrayList<>();

        for (ProgramClient client : List.of(old, restoredAfter(1), restoredAfter(2))) {
            for (int i = 0; i < 3; i++) {
                ids.add(IdSyntax.id(client.bulk("xadd", key, pattern, "f", "v")));
            }
        }

        assertThat(ids).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void anIdThatTheClientNamesStaysAsItIs() throws IOException {
        old.bulk("xadd", "k", "1-1", "f", "v");

        assertThat(restoredAfter(1).bulk("xadd", "k", "1-2", "f", "v").toUtf8()).isEqualTo("1-2");
    }
}
