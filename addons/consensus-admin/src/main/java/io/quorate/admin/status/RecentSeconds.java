package io.quorate.admin.status;

import com.google.common.collect.EvictingQueue;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.PastLag;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.Queue;

/** One sample for each second of a node's last minutes, for plots. Thread-safe. */
final class RecentSeconds {

    private final Queue<PastSecond> seconds = EvictingQueue.create(RecentHistory.SECONDS_MAX);

    /** Adds the sample of the second that ends now. */
    synchronized void add(PastSecond.Builder second) {
        // Take the timestamp under the lock. Otherwise a reader could advance its cursor past the
        // timestamp before the sample is added, and would never see the sample.
        seconds.add(second.setAtMillis(System.currentTimeMillis()).build());
    }

    /** The samples of the seconds that ended after the Unix time {@code millis}, oldest first. */
    synchronized List<PastSecond> after(long millis) {
        return seconds.stream().filter(second -> second.getAtMillis() > millis).toList();
    }

    /** Adds to a sample the positions and the leader in the status at its end. */
    static PastSecond.Builder withProgress(PastSecond.Builder second, StatusReply status) {
        second.setDecided(status.getDecided())
                .setApplied(status.getApplied())
                .setLeader(status.getLeader())
                .setEpoch(status.getEpoch());
        if (status.getLeading()) {
            status.getMembersList().stream()
                    .filter(MemberStatus::hasSinceContactMillis)
                    .filter(MemberStatus::hasMatched)
                    .forEach(member -> second.addLags(lag(status, member)));
        }
        return second;
    }

    private static PastLag lag(StatusReply leader, MemberStatus member) {
        return PastLag.newBuilder()
                .setNode(member.getNode())
                .setPositions(Math.max(0, leader.getDecided() - member.getMatched()))
                .build();
    }
}
