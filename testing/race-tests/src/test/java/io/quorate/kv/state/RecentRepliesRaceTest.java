package io.quorate.kv.state;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.SessionCall;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;

class RecentRepliesRaceTest {

    @RaceTest(
            @Planted(
                    in = RecentReplies.class,
                    right = "synchronized Optional<KvOutcome.Replied> find(",
                    wrong = "Optional<KvOutcome.Replied> find("))
    void aRetryGetsItsOwnReplyOrNone() {
        explore(10, () -> {
            RecentReplies replies = new RecentReplies();
            SessionCall call = new SessionCall(1, 1, 0);
            replies.put(call, new KvOutcome.Replied(1, Bytes.EMPTY));
            concurrently(
                    () -> {
                        replies.put(new SessionCall(1, 2, 1), new KvOutcome.Replied(2, Bytes.EMPTY));
                        replies.remove(1);
                    },
                    () -> check(replies.find(call).stream().allMatch(reply -> reply.version() == 1), "its own"));
        });
    }
}
