package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.HostMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The linearizable reads of one batch are one request to the core. */
class SharedReadsTest {

    private final Rig rig = Rig.started();

    @AfterEach
    void close() {
        rig.close();
    }

    private CompletableFuture<ReadResult> read() {
        return rig.engine.read(ReadMode.LINEARIZABLE).toCompletableFuture();
    }

    private List<Long> requests() {
        rig.lanes.runAll();
        List<Long> ids = new ArrayList<>();
        for (Input<String> input : rig.core().inputs) {
            if (input instanceof Input.ReadRequested<String> read) {
                ids.add(read.id());
            }
        }
        return ids;
    }

    private void coreRuns(ScriptedCore.Script script) {
        rig.script(script);
        rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("m"));
        rig.lanes.runAll();
    }

    @Test
    void readsOfOneBatchShareAReadIndex() {
        List<CompletableFuture<ReadResult>> reads = List.of(read(), read());
        assertThat(requests()).hasSize(1);
        long id = requests().get(0);

        coreRuns((input, effects) -> effects.releaseRead(id, 0));

        assertThat(reads).allMatch(read -> read.getNow(null) instanceof ReadResult.Ready);
    }

    @Test
    void readsOfOneBatchShareARefusal() {
        List<CompletableFuture<ReadResult>> reads = List.of(read(), read());
        long id = requests().get(0);

        coreRuns((input, effects) -> effects.refuse(id, new ConsensusError.Closed()));

        assertThat(reads).allMatch(read -> read.getNow(null) instanceof ReadResult.Refused);
    }

    /** That request's read index may be older than a write that ended before the later read. */
    @Test
    void aReadNeverJoinsARequestThatTheCoreGotBeforeItArrived() {
        CompletableFuture<ReadResult> earlier = read();
        long id = requests().get(0);
        CompletableFuture<ReadResult> later = read();
        assertThat(requests()).hasSize(2);

        coreRuns((input, effects) -> effects.releaseRead(id, 0));

        assertThat(earlier).isDone();
        assertThat(later).isNotDone();
    }
}
