package io.quorate.kv.client;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.fake.RecordingStream;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

class KvWatchRaceTest {

    @RaceTest(
            @Planted(
                    in = KvWatch.class,
                    right = "if (closed) { close(); }",
                    wrong = "if (closed) { opened.cancel(); }"))
    void aCloseWakesTheReader() {
        explore(40, () -> {
            Queue<RecordingStream> streams = new ConcurrentLinkedQueue<>();
            FakeCluster cluster = new FakeCluster(
                    () -> new FakeConnection(request -> new CompletableFuture<>(), (request, replies, sink) -> {
                        RecordingStream stream = new RecordingStream();
                        streams.add(stream);
                        return stream;
                    }));
            KvWatch watch = new KvWatch(cluster.calls, "default", Bytes.EMPTY, 1);
            concurrently(
                    () -> check(failureOfNext(watch).equals(KvErrorCode.CLOSED), "the wait ends"), () -> watch.close());
            check(streams.stream().allMatch(stream -> stream.isCancelled), "no stream stays open");
        });
    }

    private static String failureOfNext(KvWatch watch) throws InterruptedException {
        try {
            watch.next();
            return "";
        } catch (KvClientException e) {
            return e.code();
        }
    }
}
