package io.quorate.cli.cluster;

import io.quorate.cli.command.Amount;
import io.quorate.kv.v1.FeedReach;
import io.quorate.kv.v1.FeedReaderLag;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Describes the feeds of an application's replicas as text. */
final class FeedText {

    private static final int READERS_MAX = 10;

    private FeedText() {}

    /** The lines about feeds in the output of {@code status}; none if no replica has one. */
    static List<String> lines(Collection<StatusReply> nodes) {
        List<String> lines = new ArrayList<>();
        for (StatusReply node : nodes.stream()
                .filter(StatusReply::hasFeed)
                .sorted(Comparator.comparingInt(StatusReply::getNode))
                .toList()) {
            FeedReach feed = node.getFeed();
            lines.add("feed of node " + node.getNode() + ": " + reach(feed));
            for (FeedReaderLag reader :
                    feed.getReadersList().subList(0, Math.min(READERS_MAX, feed.getReadersCount()))) {
                lines.add("  reader " + printable(reader.getName()) + ": "
                        + (reader.getLag() == 0 ? "up to date" : Amount.of(reader.getLag(), "positions") + " behind"));
            }
            if (feed.getReadersCount() > READERS_MAX) {
                lines.add("  and " + (feed.getReadersCount() - READERS_MAX) + " more, which --json lists");
            }
        }
        return lines;
    }

    private static String reach(FeedReach feed) {
        String stored = feed.hasAgeMillis()
                ? Amount.ofTime(Duration.ofMillis(feed.getAgeMillis())) + " back, "
                        + Amount.ofBytes(feed.getDiskBytes())
                : "none on disk";
        return "events after position " + feed.getOldest() + ", " + stored
                + (feed.getFetching() ? "; it is fetching older ones" : "")
                + (feed.getProblem().isEmpty() ? "" : "; its disk fails: " + printable(feed.getProblem()));
    }

    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
