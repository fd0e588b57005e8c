package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.RecordSummary;
import io.quorate.api.StorageReport;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What one replica has in a log, as {@code quorate wal} prints it. */
record LogListing(StorageReport report, LogContents contents) {

    /** Narrows a report to the log groups that a replica uses, which {@code engines} has. */
    static LogListing of(StorageReport all, Map<Integer, String> engines, LogContents contents) {
        return new LogListing(
                new StorageReport(
                        all.cluster(),
                        all.node(),
                        Objects.requireNonNull(engines.get(Collections.max(engines.keySet()))),
                        all.incarnation(),
                        all.files(),
                        all.groups().stream()
                                .filter(group -> engines.containsKey(group.group()))
                                .toList()),
                contents);
    }

    String size() {
        return Amount.of(contents.count(), "records") + ", " + Amount.of(contents.bytes(), "bytes");
    }

    void print(PrintWriter out) {
        out.printf(
                "node %s of cluster %s, engine %s, incarnation %s%n",
                report.node(), report.cluster(), report.engine(), report.incarnation());
        Table files = new Table("file", "bytes", "");
        for (StorageReport.FileReport file : report.files()) {
            files.row(Path.of(file.name()).getFileName(), file.bytes(), file.detail());
        }
        files.print(out);
        printGroups(out);
    }

    void printGroups(PrintWriter out) {
        for (StorageReport.GroupReport group : report.groups()) {
            String snapshot = group.snapshot()
                    .map(found -> "snapshot at position %s of %s bytes".formatted(found.position(), found.size()))
                    .orElse("no snapshot");
            out.printf(
                    "group %s: records %s to %s, %s, %s%n",
                    group.group(), group.firstLsn(), group.lastLsn(), contents.of(group.group()), snapshot);
        }
        if (!contents.newest().isEmpty()) {
            Table records = new Table("group", "record", "bytes", "positions", "epoch", "");
            for (LogContents.Line line : contents.newest()) {
                RecordSummary summary = line.summary();
                records.row(
                        line.group(),
                        line.lsn(),
                        line.bytes(),
                        summary.firstPosition() + " to " + summary.lastPosition(),
                        summary.epoch(),
                        summary.kind());
            }
            records.print(out);
        }
    }

    Json json() {
        List<Json> files = new ArrayList<>();
        for (StorageReport.FileReport file : report.files()) {
            files.add(new Json()
                    .put("file", file.name())
                    .put("bytes", file.bytes())
                    .put("detail", file.detail()));
        }
        List<Json> groups = new ArrayList<>();
        report.groups().forEach(group -> groups.add(asJson(group, contents.of(group.group()))));
        List<Json> records =
                contents.newest().stream().map(LogContents.Line::json).toList();
        return new Json()
                .put("sound", true)
                .put("cluster", report.cluster())
                .put("node", report.node().value())
                .put("engine", report.engine())
                .put("incarnation", report.incarnation())
                .put("records", contents.count())
                .put("bytes", contents.bytes())
                .put("files", files)
                .put("groups", groups)
                .put("newest", records);
    }

    private static Json asJson(StorageReport.GroupReport group, LogContents.Span span) {
        return new Json()
                .put("group", group.group())
                .put("firstRecord", group.firstLsn())
                .put("lastRecord", group.lastLsn())
                .put("firstPosition", span.firstPosition())
                .put("lastPosition", span.lastPosition())
                .put("firstEpoch", span.firstEpoch())
                .put("lastEpoch", span.lastEpoch())
                .put(
                        "snapshotPosition",
                        group.snapshot().map(snapshot -> snapshot.position()).orElse(0L));
    }
}
