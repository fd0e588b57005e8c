package io.quorate.backup.restore;

import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.backup.archive.DamagedObjectException;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.LogObject;
import io.quorate.backup.archive.Sha256;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads every object of an archive, restores its oldest snapshot, and replays the log. On the way, it compares the
 * digest of that state with those of later snapshots, and of the running state.
 */
public final class Verifier {

    /**
     * What was checked.
     *
     * @param position that of the last state that was restored or replayed; 0 if there is none
     * @param digest the SHA-256 of that state; empty without a state machine
     * @param gaps where the log lacks commands, be it by damage or by an outage
     * @param problems the objects that are missing, cut or changed, and the digests that differ
     */
    public record Report(
            int snapshots,
            int logObjects,
            int digestsCompared,
            long position,
            Optional<String> digest,
            List<String> gaps,
            List<String> problems) {

        public boolean isIntact() {
            return gaps.isEmpty() && problems.isEmpty();
        }

        public Report withGap(String gap) {
            return new Report(
                    snapshots,
                    logObjects,
                    digestsCompared,
                    position,
                    digest,
                    Stream.concat(gaps.stream(), Stream.of(gap)).toList(),
                    problems);
        }
    }

    /** Finds the position in the name of a missing object. */
    private static final Pattern MISSING = Pattern.compile("/([0-8]\\d{18})[^/]* is missing$");

    private final ArchiveReader reader;
    private final Optional<StateMachine> state;
    private final Set<String> problems = new LinkedHashSet<>();

    /** The log objects that were read, with their {@link LogObject#previous}. */
    private final Map<LogName, String> previousOf = new HashMap<>();

    private int compared;

    /** Null until a snapshot is loaded. */
    private @Nullable LogReplay replay;

    /** @param state an empty one whose equal states write equal bytes. Without it, objects are only read and checked */
    public Verifier(ArchiveReader reader, Optional<StateMachine> state) {
        this.reader =
                new ArchiveReader(reader.archive(), reader.keys(), reader.scratch(), new Collector(reader.listener()));
        this.state = state;
    }

    /** Checks all that is needed to restore a point, and each later one. */
    public Report run(Optional<RestorePoint> since) throws IOException {
        SnapshotSurvey survey = SnapshotSurvey.of(reader.archive());
        survey.damage().forEach(reader.listener()::onDamage);
        List<SnapshotIndex> snapshots = snapshotsSince(survey.readable(), since);
        if (snapshots.isEmpty()) {
            problems.add(reader.archive().id() + " has no snapshot");
            return new Report(0, 0, 0, 0, Optional.empty(), List.of(), List.copyOf(problems));
        }
        List<LogName> log = new ArrayList<>();
        reader.archive().listLog(snapshots.get(0).name().position() + 1, log::add);
        NavigableSet<Long> digests = reader.archive().digests();
        SnapshotDownload download = new SnapshotDownload(reader);
        for (SnapshotIndex index : snapshots) {
            compareRunning(digests.floor(index.name().position()));
            check(index, download.fetch(index));
        }
        download.clear();
        compareRunning(
                log.isEmpty() ? null : digests.floor(log.get(log.size() - 1).last()));
        if (replay != null && !log.isEmpty()) {
            replay.advanceTo(new RestorePoint.Position(log.get(log.size() - 1).last()));
        }
        checkLog(log, snapshots.get(0).name().position());
        checkDigests(digests.tailSet(snapshots.get(0).name().position(), true));
        forgetExpired(snapshots.get(0).name());
        return report(snapshots, log);
    }

    private static List<SnapshotIndex> snapshotsSince(List<SnapshotIndex> all, Optional<RestorePoint> since) {
        int first = 0;
        for (int i = 0; since.isPresent() && i < all.size(); i++) {
            first = since.get()
                            .includes(
                                    all.get(i).name().position(),
                                    all.get(i).name().timeMillis())
                    ? i
                    : first;
        }
        return all.subList(first, all.size());
    }

    /** Compares the state with a snapshot if the log leads there; otherwise continues from it. */
    private void check(SnapshotIndex index, Optional<Path> file) throws IOException {
        if (state.isEmpty() || file.isEmpty()) {
            return;
        }
        long position = index.name().position();
        String expected = Sha256.of(out -> Files.copy(file.get(), out));
        String object = reader.archive().id().nameOf(index.name().path());
        if (!advanceTo(position) || !compare(expected, "the replayed log gives another state than " + object)) {
            SnapshotDownload.load(file.get(), position, state.get());
            replay = new LogReplay(reader, index.name(), state.get());
            compare(expected, "the restored state differs from " + object);
        }
    }

    private void compareRunning(@Nullable Long position) throws IOException {
        if (position != null && advanceTo(position)) {
            Optional<String> expected = readDigest(position);
            if (expected.isPresent()) {
                compare(
                        expected.get(),
                        "at position " + position + ", the restored state differs from the one that has run");
            }
        }
    }

    /** Brings the state to exactly this position, if the log leads there. */
    private boolean advanceTo(long position) throws IOException {
        if (replay == null
                || state.orElseThrow().lastApplied() > position
                || replay.advanceTo(new RestorePoint.Position(position)) != LogReplay.End.REACHED) {
            return false;
        }
        if (state.get().lastApplied() < position) {
            state.get().skipTo(position);
        }
        return true;
    }

    private boolean compare(String expected, String problem) throws IOException {
        compared++;
        boolean isEqual = digest().equals(expected);
        if (!isEqual) {
            reader.listener().onDamage(problem);
        }
        return isEqual;
    }

    private String digest() throws IOException {
        return digestOf(state.orElseThrow());
    }

    /** The SHA-256 of a state's snapshot, in hexadecimal. */
    public static String digestOf(StateMachine state) throws IOException {
        try (StateSnapshot snapshot = state.prepareSnapshot()) {
            return Sha256.of(snapshot::writeTo);
        }
    }

    /** Reads the objects that the replay has not needed or not reached, and checks all links. */
    private void checkLog(List<LogName> log, long from) throws IOException {
        reader.readAll(
                log.stream().filter(name -> !previousOf.containsKey(name)).toList(), object -> {});
        Set<String> paths = log.stream().map(LogName::path).collect(Collectors.toSet());
        for (LogName name : log) {
            String previous = previousOf.getOrDefault(name, "");
            if (name.after() > from && !previous.isEmpty() && !paths.contains(previous)) {
                reader.listener().onDamage(reader.archive().id().nameOf(previous) + " is missing");
            }
        }
    }

    /** Retention may have deleted objects since they were listed, and that is no damage. */
    private void forgetExpired(SnapshotName oldestThen) throws IOException {
        SnapshotSurvey now = SnapshotSurvey.of(reader.archive());
        if (!now.names().isEmpty() && !now.names().contains(oldestThen)) {
            long oldest = now.names().get(0).position();
            problems.removeIf(problem -> {
                Matcher missing = MISSING.matcher(problem);
                return missing.find() && Long.parseLong(missing.group(1)) <= oldest;
            });
            problems.addAll(now.damage());
        }
    }

    private void checkDigests(Set<Long> positions) throws IOException {
        for (long position : positions) {
            readDigest(position);
        }
    }

    private Optional<String> readDigest(long position) throws IOException {
        try {
            return Optional.of(reader.archive().readDigest(position, reader.keys()));
        } catch (DamagedObjectException e) {
            reader.listener().onDamage(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private Report report(List<SnapshotIndex> snapshots, List<LogName> log) throws IOException {
        return new Report(
                snapshots.size(),
                log.size(),
                compared,
                replay == null ? 0 : replay.position(),
                replay == null ? Optional.empty() : Optional.of(digest()),
                Coverage.of(reader.archive(), SnapshotSurvey.of(reader.archive()))
                        .gapsAfter(snapshots.get(0).name().position(), System.currentTimeMillis()),
                List.copyOf(problems));
    }

    /** Keeps each problem, and passes it on once. */
    private final class Collector implements ArchiveReader.Listener {
        private final ArchiveReader.Listener next;

        Collector(ArchiveReader.Listener next) {
            this.next = next;
        }

        @Override
        public void onProgress(long bytes, long position) {
            next.onProgress(bytes, position);
        }

        @Override
        public void onRead(LogObject object) {
            previousOf.put(object.name(), object.previous());
        }

        @Override
        public void onDamage(String sentence) {
            if (problems.add(sentence)) {
                next.onDamage(sentence);
            }
        }
    }
}
