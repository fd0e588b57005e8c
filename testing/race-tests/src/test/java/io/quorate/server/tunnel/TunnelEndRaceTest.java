package io.quorate.server.tunnel;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.ByteString;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.server.tunnel.v1.Frame;
import java.util.List;
import java.util.Optional;

class TunnelEndRaceTest {

    @RaceTest(@Planted(in = TunnelEnd.class, right = "if (!isDelivering && !isMute", wrong = "if (!isMute"))
    void listenerGetsEverythingInOrderAndOneCallAtATime() {
        explore(100, () -> {
            DeferringLock lock = new DeferringLock();
            TunnelEnd end = new TunnelEnd(1, lock, new TunnelInbox(new TunnelInbox.Total(), 1), Optional.empty());
            RecordingListener recorder = new RecordingListener();
            end.start(recorder);
            concurrently(
                    () -> {
                        lock.run(() -> end.receive(message("a")));
                        lock.run(() -> end.receive(message("b")));
                        lock.run(() ->
                                end.receive(Frame.newBuilder().setClose(true).build()));
                    },
                    () -> {
                        end.setReading(false);
                        end.setReading(true);
                    });
            check(recorder.calls.equals(List.of("a", "b", "closed")), "all calls come in order");
        });
    }

    private static Frame message(String text) {
        return Frame.newBuilder().setLastPiece(ByteString.copyFromUtf8(text)).build();
    }
}
