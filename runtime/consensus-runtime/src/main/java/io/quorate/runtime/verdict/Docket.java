package io.quorate.runtime.verdict;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.Storage;
import io.quorate.runtime.session.Step;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one replica knows of its group's failed steps. Immutable. Internal.
 *
 * <p>Invariant: each step after the horizon and before the frontier either has a verdict here, or has succeeded at some
 * member. A report is about the frontier.
 *
 * @hidden
 */
public final class Docket {

    /** The key of the metadata record; the group's number is added. */
    private static final int KEYS = (1 << 30) + (15 << 16);

    private static final int VERSION = 1;

    static final Docket EMPTY = new Docket(Step.NONE, List.of(), Step.after(0), null, false);

    /** The verdicts up to this step may be missing. A state from before it needs a snapshot. */
    final Step horizon;

    /** In the order of their steps. */
    final List<Verdict> verdicts;

    final Step frontier;

    /** This replica's own. */
    final @Nullable Report report;

    /** Whether this replica is sure that the reported step has never succeeded here. */
    final boolean isSure;

    private Docket(Step horizon, List<Verdict> verdicts, Step frontier, @Nullable Report report, boolean isSure) {
        this.horizon = horizon;
        this.verdicts = List.copyOf(verdicts);
        this.frontier = frontier;
        this.report = report != null && report.step().equals(frontier) ? report : null;
        this.isSure = isSure && this.report != null;
    }

    /** The last step that is rejected, or may be. */
    Step newest() {
        return verdicts.isEmpty() ? horizon : verdicts.get(verdicts.size() - 1).step();
    }

    @Nullable
    Verdict verdictOf(Step step) {
        return verdicts.stream()
                .filter(each -> each.step().equals(step))
                .findAny()
                .orElse(null);
    }

    /** Adds that all steps before this one are passed, and that none after the newest was rejected. */
    Docket passedUpTo(Step step) {
        return frontier.isBefore(step) ? new Docket(horizon, verdicts, step, null, false) : this;
    }

    /**
     * Adds what this replica's own state shows.
     *
     * @param lastRejected by the state. A peer's snapshot may have skipped steps by verdicts that never came here
     */
    Docket withState(long position, Step lastRejected) {
        return lastRejected.isBefore(frontier)
                ? passedUpTo(Step.after(position))
                : new Docket(lastRejected, List.of(), Step.after(position), null, false);
    }

    Docket withReport(Report own, boolean sure) {
        return new Docket(horizon, verdicts, own.step(), own, sure);
    }

    Docket withVerdict(Verdict verdict) {
        List<Verdict> all = Stream.concat(verdicts.stream(), Stream.of(verdict)).toList();
        return new Docket(horizon, all, verdict.step().next(), null, false);
    }

    /** Whether a peer's docket continues this one without a gap. */
    boolean reaches(Docket peer) {
        return peer.horizon.isBefore(frontier);
    }

    /**
     * Adds what a peer knows. A verdict outweighs a claim of success: both exist only if an operator has left the
     * claimant out.
     *
     * @param peer has at least the verdicts after this docket's newest, and its own newest
     */
    Docket merge(Docket peer) {
        Step newest = newest();
        boolean hasMissedVerdict =
                peer.newest().isBefore(newest) && newest.isBefore(peer.frontier) && !verdicts.isEmpty();
        if (!reaches(peer) || hasMissedVerdict) {
            return this;
        }
        List<Verdict> news = peer.verdicts.stream()
                .filter(each -> newest.isBefore(each.step()))
                .toList();
        if (news.isEmpty()) {
            return passedUpTo(peer.frontier);
        }
        List<Verdict> all = Stream.concat(verdicts.stream(), news.stream()).toList();
        return new Docket(horizon, all, peer.frontier, null, false);
    }

    /** As much of this docket as {@link #merge} needs at a peer with this newest step. */
    Docket since(Step newest) {
        int first = verdicts.size();
        while (first > 0
                && (first == verdicts.size()
                        || newest.isBefore(verdicts.get(first - 1).step()))) {
            first--;
        }
        return new Docket(horizon, verdicts.subList(first, verdicts.size()), frontier, report, isSure);
    }

    /** Forgets the oldest verdicts beyond a number, as far as this replica's snapshot covers them. */
    Docket keeping(int count, long snapshotPosition) {
        int first = 0;
        while (first < verdicts.size() - count && verdicts.get(first).step().position() <= snapshotPosition) {
            first++;
        }
        return first == 0
                ? this
                : new Docket(
                        verdicts.get(first - 1).step(),
                        verdicts.subList(first, verdicts.size()),
                        frontier,
                        report,
                        isSure);
    }

    /** The decisions as the state must get them: those with a verdict are marked. */
    List<Decision> mark(List<Decision> decisions) {
        if (newest().position() < decisions.get(0).position()) {
            return decisions;
        }
        List<Decision> marked = new ArrayList<>(decisions);
        for (Verdict verdict : verdicts) {
            long position = verdict.step().position();
            if (position >= decisions.get(0).position()) {
                marked.replaceAll(each -> each.position() == position ? verdict.mark(each) : each);
            }
        }
        return marked;
    }

    /** What marks decisions by all verdicts in these storages of stopped replicas. */
    public static UnaryOperator<List<Decision>> markerOf(Collection<Storage> storages, int group) {
        List<Verdict> all = storages.stream()
                .flatMap(storage -> read(storage, group).verdicts.stream())
                .distinct()
                .sorted(Comparator.comparingLong(each -> each.step().position()))
                .toList();
        return new Docket(Step.NONE, all, Step.NONE, null, false)::mark;
    }

    static int keyOf(int group) {
        return KEYS + group;
    }

    static Docket read(Storage storage, int group) {
        try {
            return storage.note(keyOf(group))
                    .map(note -> Fields.read(note, Docket::readFrom))
                    .orElse(EMPTY);
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Invalid(
                            "the metadata record of rejected commands cannot be read: " + e.getMessage())
                    .asException();
        }
    }

    Bytes encode() {
        return Fields.write(this::writeTo);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeByte(VERSION);
        horizon.writeTo(out);
        out.writeInt(verdicts.size());
        for (Verdict verdict : verdicts) {
            verdict.writeTo(out);
        }
        frontier.writeTo(out);
        out.writeBoolean(report != null);
        if (report != null) {
            report.writeTo(out);
        }
        out.writeBoolean(isSure);
    }

    static Docket readFrom(DataInputStream in) throws IOException {
        int version = in.readByte();
        if (version != VERSION) {
            throw new IllegalArgumentException("it has version " + version + ", not " + VERSION);
        }
        Step horizon = Step.readFrom(in);
        List<Verdict> verdicts = new ArrayList<>();
        for (int left = Fields.count(in); left > 0; left--) {
            verdicts.add(Verdict.readFrom(in));
        }
        Step frontier = Step.readFrom(in);
        Report report = in.readBoolean() ? Report.readFrom(in) : null;
        return new Docket(horizon, verdicts, frontier, report, in.readBoolean());
    }
}
