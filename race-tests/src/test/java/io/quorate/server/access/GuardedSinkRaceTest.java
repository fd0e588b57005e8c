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
                    in = GuardedSink.class,
                    right = "synchronized (this) { stream = followed; ends = refused; }",
                    wrong = "ends = isRefused(); synchronized (this) { stream = followed; }"))
    void aRefusedStreamIsCancelled() {
        explore(
                100,
                () -> {
                    RecordingSink<String> client = new RecordingSink<>();
                    RecordingStream stream = new RecordingStream();
                    GuardedSink<String> sink =
                            new GuardedSink<>(
                                    client,
                                    () ->
                                            Optional.of(
                                                    KvFailure.answer(
                                                            KvErrorCode.PERMISSION_DENIED,
                                                            "",
                                                            false)));
                    concurrently(
                            () -> {
                                sink.hasRoom();
                                sink.follow(stream);
                            },
                            () -> {
                                sink.send("secret");
                                sink.end();
                            });
                    check(stream.isCancelled, "the stream is cancelled");
                    check(
                            client.hasFailed && client.replies.items().isEmpty(),
                            "only the refusal passes");
                });
    }
}
