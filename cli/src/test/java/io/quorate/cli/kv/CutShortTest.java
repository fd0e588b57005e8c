package io.quorate.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.cli.Cli;
import io.quorate.cli.OtherNetwork;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands that end when a part of their work is done. */
@Tag("slow")
class CutShortTest extends StandaloneNode {

    private record BreaksAfter(AtomicInteger writes) implements OtherNetwork.Calls {
        @Override
        public <Q extends Message, A extends Message> CompletableFuture<A> call(
                KvConnection node, KvMethod<Q, A> method, Q request, long timeoutNanos) {
            int left = method == KvMethod.WRITE ? writes.getAndDecrement() : writes.get();
            return left > 0
                    ? node.call(method, request, timeoutNanos)
                    : CompletableFuture.failedFuture(KvFailure.silence(KvErrorCode.UNAVAILABLE, "it is cut", false));
        }
    }

    /** Runs a command whose network breaks after so many writes. */
    private Cli cutAfter(int writes, String... args) {
        OtherNetwork.use(new BreaksAfter(new AtomicInteger(writes)));
        List<String> all = new ArrayList<>(List.of(args));
        // The writes that pass need a timeout that outlasts a pause.
        all.addAll(List.of("--protocol", OtherNetwork.NAME, "--timeout", writes == 0 ? "1" : "10"));
        return kv(all.toArray(new String[0]));
    }

    @Test
    void aDeletionInPartsReportsThatAPartIsDone() {
        try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            for (int part = 0; part < 3; part++) {
                Mutation[] puts = new Mutation[5_000];
                for (int i = 0; i < puts.length; i++) {
                    Bytes key = Bytes.utf8("k" + part + "-" + i);
                    puts[i] = new Mutation.Put("default", key, Bytes.EMPTY);
                }
                client.commit(Transaction.blind(puts)).join();
            }
        }
        Cli none = cutAfter(0, "delete-range", "k", "l", "--in-parts");
        assertThat(none.exit()).as(none.err()).isEqualTo(ExitCode.UNANSWERED);

        Cli some = cutAfter(1, "delete-range", "k", "l", "--in-parts");
        assertThat(some.exit()).as(some.err()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(some.err()).contains("some keys are removed; repeat it for the rest");
        assertThat(kv("list", "--limit", "20000").lines()).hasSize(5_000);
    }

    @Test
    void anImportReportsThatAPartIsWritten() throws IOException {
        Path file = directory.resolve("all.jsonl");
        Files.write(
                file,
                Stream.concat(
                                IntStream.range(0, 1_001).mapToObj(i -> "{\"key\":\"k" + i + "\",\"value\":\"\"}"),
                                Stream.of("{\"cf\":\"new\",\"key\":\"k\",\"value\":\"\"}"))
                        .toList());
        // The session is opened by a write, too.
        Cli some = cutAfter(2, "import", file.toString());
        assertThat(some.exit()).as(some.err()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(some.err()).contains("about 1000 entries are written");
        assertThat(kv("list").lines()).hasSize(1_000);
    }

    @Test
    void anExportThatFailsLeavesNoFile() throws IOException {
        kv("put", "a", "1");
        Path file = directory.resolve("all.jsonl");
        Cli failed = kv("export", file.toString(), "--cf", "nosuch");
        assertThat(failed.exit()).isEqualTo(ExitCode.FAILED);
        assertThat(directory.toFile().list()).noneMatch(name -> name.startsWith("all.jsonl"));
        Files.writeString(file, "mine");
        assertThat(kv("export", file.toString()).exit()).isEqualTo(ExitCode.FAILED);
        assertThat(file).hasContent("mine");
    }
}
