package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Transcript;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.support.Burst;
import java.util.List;

class ReplyQueueRaceTest {

    @RaceTest({
        @Planted(
                in = SharedTask.class,
                right = "requested.set(false); task.run();",
                wrong = "task.run(); requested.set(false);"),
        @Planted(
                in = ReplyQueue.class,
                right = "replies.add(reply); flush.request();",
                wrong = "flush.request(); replies.add(reply);")
    })
    void eachReplyIsWrittenOnceAndInOrder() {
        explore(400, () -> {
            Connection connection = new Connection();
            concurrently(
                    () -> {
                        connection.queue.add(1);
                        connection.loop.runDue();
                    },
                    () -> {
                        Burst.run(() -> connection.queue.add(2));
                        connection.queue.add(3);
                    });
            connection.loop.runDue();
            List<Integer> written = connection.written.items();
            check(written.remove(/* element */ (Integer) 1) && written.equals(List.of(2, 3)), "all, in order");
        });
    }

    private static final class Connection {
        final ManualLoop loop = new ManualLoop();
        final Transcript<Integer> written = new Transcript<>();
        final ReplyQueue<Integer> queue = new ReplyQueue<>(loop, this::flush);

        void flush() {
            while (!queue.pending().isEmpty()) {
                written.add(queue.pending().remove());
            }
        }
    }
}
