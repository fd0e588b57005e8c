package io.quorate.fuzz;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.RecordSummary;
import io.quorate.api.SnapshotInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads an engine's log, in which each part is a record, in all ways of its {@link LogFormat}. */
public final class LogParser {

    private LogParser() {}

    public static Parser of(
            List<Bytes> log, LogFormat format, Function<Bytes, RecordSummary> describer, Bytes snapshotHeader) {
        Optional<SnapshotInfo> snapshot = Optional.of(new SnapshotInfo(2, snapshotHeader, 0, 0));
        return Parser.of(() -> List.of(Parts.join(log)), input -> {
            List<Bytes> outlines = new ArrayList<>();
            List<RecordSummary> summaries = new ArrayList<>();
            for (Bytes record : Parts.split(input)) {
                outlines.add(format.outline(record));
                if (!format.substitute(record, (position, epoch, command) -> command)
                        .equals(record)) {
                    throw new AssertionError(record + " changes when it is written again");
                }
                summaries.add(describer.apply(record));
            }
            format.memberships(outlines, snapshot);
            List<Bytes> compacted = new ArrayList<>(format.compact(outlines, snapshot));
            compacted.addAll(format.compact(outlines, Optional.empty()));
            summaries.addAll(
                    Parser.unrefused(() -> compacted.stream().map(describer).toList()));
            return summaries;
        });
    }
}
