package io.quorate.server.access;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.fake.RecordingSink;
import io.quorate.kv.fake.RecordingStream;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Optional;

class GuardedSinkRaceTest {

    @RaceTest(
            @Planted(
                    in = DeferredStream.class,
                    right = "synchronized (this) { opened = stream; missed = wakes; ends = isCancelled; }",
                    wrong =
                            "synchronized (this) { ends = isCancelled; } synchronized (this) { opened = stream; missed = wakes; }"))
    void aRefusedStreamIsCancelled() {
        explore(100, () -> {
            RecordingSink<String> client = new RecordingSink<>();
            RecordingStream stream = new RecordingStream();
            DeferredStream deferred = new DeferredStream();
            GuardedSink<String> sink = new GuardedSink<>(
                    client, () -> Optional.of(KvFailure.answer(KvErrorCode.PERMISSION_DENIED, "", false)), deferred);
            concurrently(
                    () -> {
                        sink.hasRoom();
                        deferred.follow(stream);
                    },
                    () -> {
                        sink.send("secret");
                        sink.end();
                    });
            check(stream.isCancelled, "the stream is cancelled");
            check(client.hasFailed && client.replies.items().isEmpty(), "only the refusal passes");
        });
    }

    @RaceTest(
            @Planted(
                    in = DeferredStream.class,
                    right = "synchronized (this) { opened = stream; missed = wakes;",
                    wrong = "synchronized (this) { missed = wakes; } synchronized (this) { opened = stream;"))
    void streamThatOpensLateGetsEachWake() {
        explore(100, () -> {
            RecordingStream stream = new RecordingStream();
            DeferredStream deferred = new DeferredStream();
            concurrently(() -> deferred.follow(stream), deferred::wake);
            check(stream.wakes.get() == 1, "the stream is woken once");
        });
    }
}
