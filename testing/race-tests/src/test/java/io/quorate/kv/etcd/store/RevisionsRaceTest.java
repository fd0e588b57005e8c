package io.quorate.kv.etcd.store;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.etcd.program.Encodings;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;

class RevisionsRaceTest {

    @RaceTest(
            @Planted(
                    in = Revisions.class,
                    right = "local.updateAndGet(last -> summary.revision() >= last.revision() ? summary : last);",
                    wrong = "if (summary.revision() >= applied()) { local.set(summary); }"))
    void revisionsNeverGoBack() {
        explore(100, () -> {
            Revisions revisions = new Revisions();
            concurrently(
                    () -> revisions.observeApplied(Encodings.summary(2)),
                    () -> revisions.observeApplied(Encodings.summary(3)),
                    () -> {
                        long applied = revisions.applied();
                        check(applied <= revisions.known(), "an applied revision is known");
                    });
            check(revisions.local().revision() == 3 && revisions.known() == 3, "the newest stays");
        });
    }
}
