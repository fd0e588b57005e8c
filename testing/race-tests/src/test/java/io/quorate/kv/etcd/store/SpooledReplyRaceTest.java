package io.quorate.kv.etcd.store;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.ArrayList;
import java.util.List;

class SpooledReplyRaceTest {

    @RaceTest(
            @Planted(
                    in = SpooledReply.class,
                    right = "synchronized SpooledList newList(",
                    wrong = "SpooledList newList("))
    void aListThatBeginsDuringTheCloseIsClosed() {
        explore(20, () -> {
            SpooledReply reply = spool().openReply();
            List<SpooledList> lists = new ArrayList<>();
            concurrently(
                    () -> {
                        try {
                            lists.add(reply.newList(1));
                            reply.mark(RangeResponse.newBuilder(), lists.get(0));
                        } catch (EtcdException closed) {
                            return;
                        }
                    },
                    () -> {
                        reply.isEmpty();
                        reply.split(RangeResponse.getDefaultInstance());
                        reply.close();
                    });
            lists.forEach(list -> check(isRefused(list), "the list is closed"));
        });
    }

    @RaceTest(@Planted(in = ReplySpool.class, right = "synchronized void close(", wrong = "void close("))
    void aClosedSpoolOpensNoFile() {
        explore(10, () -> {
            ReplySpool spool = spool();
            concurrently(() -> spool.close(), () -> {
                spool.free(0);
                spool.close();
            });
            check(isRefused(spool.openReply().newList(1)), "a late write is refused");
        });
    }

    /** It has no folder, so it must not get as far as its file. */
    private static ReplySpool spool() {
        return new ReplySpool(() -> null, 1 << 20, new ManualLoop(), () -> {});
    }

    private static boolean isRefused(SpooledList list) {
        try {
            list.add(List.of(ByteString.EMPTY));
            return false;
        } catch (EtcdException refused) {
            return true;
        }
    }
}
