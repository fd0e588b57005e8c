package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.quorate.api.FeedStatus;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** The meters of the feeds of one replica, or of all groups of a node together. */
record FeedMeters(MeterFactory meters, Supplier<List<FeedStatus>> feeds) {

    List<Meter> bind() {
        return List.of(
                meters.gauge(
                        "feed.age.seconds",
                        "How far back the feed on disk reaches, in the group where that is least; NaN without one.",
                        () -> known(FeedMeters::secondsOf).min().orElse(Double.NaN)),
                sum("feed.bytes", "The disk space of the feed; NaN without a feed.", FeedStatus::diskBytes),
                meters.gauge(
                        "feed.reader.lag.positions",
                        "The most positions that a connected reader has yet to get; NaN without a feed.",
                        () -> known(FeedMeters::greatestLagOf).max().orElse(Double.NaN)),
                sum(
                        "feed.fetching",
                        "The feeds that are getting missing events from their peers; NaN without a feed.",
                        feed -> feed.isFetching() ? 1 : 0),
                sum(
                        "feed.failing",
                        "The feeds whose new events do not reach the disk; NaN without a feed.",
                        feed -> feed.problem().isPresent() ? 1 : 0),
                sum(
                        "feed.failures",
                        "How often the disk of the open feeds has failed, or was found damaged; NaN without a feed.",
                        FeedStatus::failures));
    }

    private static double secondsOf(FeedStatus feed) {
        return feed.age().map(age -> age.toMillis() / 1e3).orElse(Double.NaN);
    }

    private static double greatestLagOf(FeedStatus feed) {
        return feed.readers().stream().mapToDouble(FeedStatus.Reader::lag).max().orElse(0);
    }

    private Meter sum(String name, String description, ToDoubleFunction<FeedStatus> value) {
        return meters.gauge(
                name, description, () -> known(value).reduce(Double::sum).orElse(Double.NaN));
    }

    private DoubleStream known(ToDoubleFunction<FeedStatus> value) {
        return feeds.get().stream().mapToDouble(value).filter(each -> !Double.isNaN(each));
    }
}
