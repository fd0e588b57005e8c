package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.EncodedResult;
import io.quorate.api.TypedAccess;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.host.SessionMark;
import io.quorate.runtime.session.StandaloneState;
import io.quorate.runtime.session.SubmittedCommands;
import io.quorate.testkit.submit.Releases.Code;
import io.quorate.testkit.submit.Releases.Opened;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Applies the group's log to one state machine of each class, and compares their results, timers, states and answers
 * after each entry. It gets each entry before any replica does, so it names the very command at which they part.
 *
 * <p>The old code takes part as long as an old replica may run: until the new version is in use, or a migration of that
 * version has run. In memory, the new code takes part from the first entry on, as a replica does that replays the log.
 * On disk, it begins with the database that the old code has at the first upgrade.
 */
final class SideBySide {

    private final Upgrade<?, ?> upgrade;
    private final UpgradeCommands commands;
    private final Versions versions;
    private final UpgradeStates states;
    private final UpgradeCoverage coverage;
    private final Random random;
    private final Map<Long, Bytes> results = new HashMap<>();
    private final Opened older;
    private @Nullable Opened newer;
    private boolean isOldCodeGone;
    private boolean hasMigrated;
    private int commandCount;

    SideBySide(
            Upgrade<?, ?> upgrade,
            Releases releases,
            UpgradeCommands commands,
            UpgradeCoverage coverage,
            Random random) {
        this.upgrade = upgrade;
        this.commands = commands;
        this.versions = commands.versions();
        this.states = new UpgradeStates(releases, versions);
        this.coverage = coverage;
        this.random = random;
        this.older = releases.open(Code.OLD);
        this.newer = upgrade.isOnDisk() ? null : releases.open(Code.NEW);
    }

    /** Called before a replica gets the new code. */
    void onUpgrade() {
        if (newer == null) {
            newer = states.upgradedCopyOnDisk(older);
            Optional<String> difference = UpgradeStates.differenceOnDisk(older, newer);
            if (difference.isPresent()) {
                throw new UpgradeFault(
                        "once it has opened the database, " + difference.get(),
                        "Change the database only in a migration or a command, which all replicas apply alike");
            }
        }
    }

    /** The result of an entry. Entries that no replica has had yet must come in the order of the log. */
    Bytes resultOf(Decision entry) {
        return results.computeIfAbsent(entry.position(), _ -> apply(entry));
    }

    private Bytes apply(Decision entry) {
        Opened first = newest();
        Optional<Bytes> command = SubmittedCommands.contentOf(entry.command());
        SortedMap<String, Instant> timers = state().timers();
        int migrations = first.pendingMigrations();
        Bytes result = apply(first, entry, command, timers);
        boolean isMigration = first.pendingMigrations() < migrations;
        boolean isExecuted = command.isPresent() && !SessionMark.begins(result);
        if (isExecuted) {
            commandCount++;
        }
        if (first.code == Code.OLD) {
            return result;
        }

        hasMigrated |= isMigration;
        isOldCodeGone |= state().versionInUse() > versions.older() || (hasMigrated && versions.hasRisen());
        String cause = isMigration ? "a migration" : causeOf(command, timers);
        boolean hasChanged = isExecuted || isMigration || !timers.equals(state().timers());
        if (!isOldCodeGone) {
            Bytes ofOld = apply(older, entry, command, timers);
            if (isExecuted) {
                compareResults(command.orElseThrow(), ofOld, first, result);
            }
            compareTimers(cause);
            if (hasChanged) {
                compareStates(first, cause);
                compareAnswers(first, cause);
            }
        } else if (hasChanged && !upgrade.isOnDisk()) {
            states.checkSnapshot(first, cause);
        }
        if (isExecuted) {
            count(command.orElseThrow(), first, result);
        }
        return result;
    }

    private Bytes apply(Opened opened, Decision entry, Optional<Bytes> command, SortedMap<String, Instant> timers) {
        try {
            return opened.standalone().withSessions().apply(List.of(entry)).getFirst();
        } catch (RuntimeException | Error e) {
            throw new UpgradeFault(
                    opened.code + " fails at " + causeOf(command, timers),
                    "Both must apply every entry of the log. To reject a command, throw neither an Error nor an IOException",
                    FutureFailure.of(e));
        }
    }

    /** @param timers those that were set before the entry */
    private String causeOf(Optional<Bytes> command, SortedMap<String, Instant> timers) {
        if (command.isPresent()) {
            return commands.show(command.get());
        }
        List<String> due = timers.entrySet().stream()
                .filter(timer -> !timer.getValue().isAfter(state().now()))
                .map(timer -> "'" + timer.getKey() + "'")
                .toList();
        return switch (due.size()) {
            case 0 -> "an entry without a command";
            case 1 -> "the timer " + due.getFirst();
            default -> "the timers " + StateFields.show(String.join(", ", due));
        };
    }

    private void count(Bytes command, Opened opened, Bytes result) {
        Optional<String> rejection = isRejection(result)
                ? Optional.of(commands.show(command) + " with " + Commands.showResult(opened.machine, result))
                : Optional.empty();
        if (isOldCodeGone && commands.isNew(command)) {
            coverage.onNewCommand(rejection);
        } else if (!isOldCodeGone && !commands.isNew(command)) {
            coverage.onComparedCommand(rejection);
        }
    }

    private void compareResults(Bytes command, Bytes ofOld, Opened next, Bytes ofNew) {
        // A new command gets here only through an old replica. Both must reject it, in any way.
        boolean isEarly = commands.isNew(command);
        if (isEarly && !isRejection(ofOld)) {
            throw commands.appliedEarly(command);
        }
        if (areAlike(ofOld, ofNew) || (isEarly && isRejection(ofNew))) {
            return;
        }
        String shownOld = Commands.showResult(older.machine, ofOld);
        String shownNew = Commands.showResult(next.machine, ofNew);
        if (areReadAlike(ofOld, ofNew)) {
            // A retry at an upgraded replica gets the result that an old one has stored.
            if (!isReadBy(TypedAccess.resultsOf(next.machine), ofOld)) {
                throw new UpgradeFault(
                        "the new code reads the old result %s of %s as %s"
                                .formatted(shownOld, commands.show(command), Commands.showResult(next.machine, ofOld)),
                        "Let it read the old bytes, and let the result's constructor accept new components that are unset");
            }
            return;
        }
        String difference = "the new code answers %s with %s".formatted(commands.show(command), shownNew);
        if (isValue(ofOld)
                && isValue(ofNew)
                && (shownOld.equals(shownNew) || readByOldCode(ofNew).isEmpty())) {
            throw new UpgradeFault(
                    difference + ", which the old code reads as " + Commands.showResult(older.machine, ofNew),
                    versions.remedy("mark a new component of a result with @Since(" + versions.next() + ")")
                            + ". Otherwise keep the bytes of old results, since each replica decodes those of the others");
        }
        throw new UpgradeFault(
                difference + " instead of " + shownOld,
                isRejection(ofOld) && !isRejection(ofNew)
                        ? remedyForChange() + ". If the command is new, let it require version "
                                + Math.max(2, versions.next()) + " instead"
                        : remedyForChange());
    }

    /** Whether two results are one value for an old caller, whose codec may skip new fields. */
    boolean areReadAlike(Bytes one, Bytes other) {
        Optional<StateFields> value = readByOldCode(one);
        return value.isPresent() && value.equals(readByOldCode(other));
    }

    /** Empty if the result is no value that the old code can decode. */
    private Optional<StateFields> readByOldCode(Bytes result) {
        try {
            return Optional.ofNullable(older.machine.decodeResult(result)).map(StateFields::of);
        } catch (RuntimeException noValue) {
            return Optional.empty();
        }
    }

    /** Whether a codec gets all of an old result, so that it can pass it on to an old caller. */
    private <R> boolean isReadBy(Codec<R> codec, Bytes ofOld) {
        try {
            Bytes again = codec.encode(EncodedResult.parse(ofOld).decode(codec));
            return areReadAlike(ofOld, EncodedResult.value(again).stored());
        } catch (RuntimeException refused) {
            return false;
        }
    }

    private static boolean isValue(Bytes result) {
        return EncodedResult.parse(result).kind() == EncodedResult.Kind.VALUE;
    }

    /**
     * Of two exceptions, only the simple names of their classes count: a test's copy of the old code is in another
     * package, and a message may show a command with its new fields.
     */
    private static boolean areAlike(Bytes one, Bytes other) {
        return one.equals(other)
                || (isRejection(one) && isRejection(other) && nameOf(one).equals(nameOf(other)));
    }

    private static String nameOf(Bytes rejection) {
        return EncodedResult.parse(rejection).exception().type().replaceFirst(".*[.$]", "");
    }

    /** @param result that of a command of the application */
    static boolean isRejection(Bytes result) {
        return EncodedResult.parse(result).kind() == EncodedResult.Kind.THROWN;
    }

    private void compareTimers(String cause) {
        Map<String, Instant> ofOld = older.standalone().timers();
        Map<String, Instant> ofNew = state().timers();
        Set<String> names = new TreeSet<>(ofOld.keySet());
        names.addAll(ofNew.keySet());
        for (String name : names) {
            if (!Objects.equals(ofOld.get(name), ofNew.get(name))) {
                throw new UpgradeFault(
                        "after %s, the timer '%s' is %s in the new code, but %s in the old code"
                                .formatted(cause, name, showDue(ofNew.get(name)), showDue(ofOld.get(name))),
                        remedyForChange());
            }
        }
    }

    private String showDue(@Nullable Instant due) {
        return due == null ? "not set" : "due in " + state().now().until(due);
    }

    private void compareStates(Opened next, String cause) {
        if (!upgrade.isOnDisk()) {
            states.compareInMemory(older, next, cause);
            return;
        }
        Optional<String> difference = UpgradeStates.differenceOnDisk(older, next);
        if (difference.isPresent()) {
            throw new UpgradeFault("after " + cause + ", " + difference.get(), remedyForChange());
        }
    }

    private void compareAnswers(Opened next, String cause) {
        for (Upgrade.Query query : upgrade.queries()) {
            Upgrade.Argument argument = query.arguments().apply(random);
            String shown = "the query '" + query.query() + "'"
                    + (argument.value() == null ? "" : " for " + StateFields.show(argument.value()));
            Bytes ofOld = answer(older, query, argument, shown);
            Bytes ofNew = answer(next, query, argument, shown);
            if (!areAlike(ofOld, ofNew) && !areDecodedAlike(query, ofOld, ofNew)) {
                throw new UpgradeFault(
                        "after %s, the new code answers %s with %s instead of %s"
                                .formatted(cause, shown, showAnswer(query, ofNew), showAnswer(query, ofOld)),
                        "Callers ask old and new replicas alike, so give a changed query a new name");
            }
        }
    }

    /** An answer may have new fields, which the codec of an old caller skips. */
    private static boolean areDecodedAlike(Upgrade.Query query, Bytes one, Bytes other) {
        try {
            return StateFields.of(Optional.ofNullable(decode(query, one)))
                    .equals(StateFields.of(Optional.ofNullable(decode(query, other))));
        } catch (RuntimeException noValue) {
            return false;
        }
    }

    private static @Nullable Object decode(Upgrade.Query query, Bytes answer) {
        return EncodedResult.parse(answer).decodeAnswer(query.query().results());
    }

    private static Bytes answer(Opened opened, Upgrade.Query query, Upgrade.Argument argument, String shown) {
        try {
            return opened.machine
                    .bindQuery(query.query().name(), argument.bytes())
                    .get()
                    .stored();
        } catch (RuntimeException e) {
            throw new UpgradeFault(
                    opened.code + " cannot answer " + shown,
                    "Keep the old queries, and give the check only queries that both classes declare",
                    e);
        }
    }

    private static String showAnswer(Upgrade.Query query, Bytes answer) {
        return Commands.showDecoded(answer, () -> decode(query, answer));
    }

    private String remedyForChange() {
        if (hasMigrated) {
            return "A replica that is rolled back after the migration would diverge. "
                    + versions.remedy("add a command that requires it, so that such a replica stops instead");
        }
        return newest().pendingMigrations() > 0
                ? versions.remedyForChange() + ", or on Migrations.hasRun"
                : versions.remedyForChange();
    }

    private Opened newest() {
        return newer == null ? older : newer;
    }

    /** The group's time, timers and version after the last entry. */
    StandaloneState state() {
        return newest().standalone();
    }

    /** How many migrations of the newest code so far have not run yet. */
    int pendingMigrations() {
        return newest().pendingMigrations();
    }

    /** How many commands have been executed. */
    int commandCount() {
        return commandCount;
    }
}
