package io.quorate.kv.resp.tracking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.TouchedKeys;
import io.quorate.kv.resp.program.tracking.KeyReport;
import io.quorate.kv.resp.program.tracking.RecordingCommands;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The client-side cache of one connection. Other threads may only read its options. */
public final class Tracker {

    /** More invalidations than this do not wait for the reply to a write. */
    private static final int HELD_MAX = 1_024;

    private static final int PREFIX_BYTES = 320;

    /** Where the invalidations go. */
    public interface Recipient {

        /**
         * Returns the pushes for the client's own connection, and sends those for another one.
         *
         * @param messages the keys of each message; an empty list stands for all keys
         */
        Bytes route(List<List<Bytes>> messages);

        /** Sends pushes to the client's own connection. */
        void send(Bytes pushes);
    }

    private final TrackingTable table;
    private final Recipient recipient;
    private final Set<Bytes> keys = new LinkedHashSet<>();

    /** The keys of the messages that are due, by their prefix or, without one, by their key. */
    private Map<Bytes, Set<Bytes>> due = new LinkedHashMap<>();

    private int dueKeys;
    private boolean isAllDue;
    private volatile @Nullable TrackingOptions options;
    private long writer = TouchedKeys.ANYBODY;
    private long beginMoment;
    private long heldBytes;
    private boolean hasCachingCommand;
    private boolean mayHaveEntries;
    private int unansweredWrites;
    private boolean isReplying;

    public Tracker(TrackingTable table, Recipient recipient) {
        this.table = table;
        this.recipient = recipient;
    }

    /** Empty while tracking is off. */
    public Optional<TrackingOptions> options() {
        return Optional.ofNullable(options);
    }

    public long heldBytes() {
        return heldBytes;
    }

    /**
     * Turns tracking on, or changes its options.
     *
     * @param moment the changes up to it have come before
     * @param identity a number that no other client of the cluster has
     */
    public void begin(TrackingOptions chosen, long moment, long identity) {
        beginMoment = options == null ? moment : beginMoment;
        options = chosen;
        writer = chosen.isNoLoop() ? identity : TouchedKeys.ANYBODY;
        heldBytes = chosen.prefixes().stream()
                .mapToLong(prefix -> PREFIX_BYTES + prefix.size())
                .sum();
        mayHaveEntries = true;
        table.join(this, chosen.prefixes());
    }

    public void end() {
        options().ifPresent(former -> table.leave(this, former.prefixes()));
        options = null;
        heldBytes = 0;
        hasCachingCommand = false;
        takeDue();
    }

    /** Whether CLIENT CACHING makes an exception for the next command or transaction. */
    public boolean hasCachingCommand() {
        return hasCachingCommand;
    }

    public void setCachingCommand(boolean applies) {
        hasCachingCommand = applies;
    }

    /** Creates the job for a unit of this client, and tracks its keys if tracking is on. */
    public Job job(Access access, Unit unit, Function<UnitResult, Bytes> onResult) {
        TrackingOptions chosen = options;
        if (chosen == null) {
            return Job.of(access, unit, onResult);
        }
        boolean tracksReads = (chosen.mode() == TrackingOptions.Mode.OPTIN) == hasCachingCommand;
        int writes = access == Access.WRITE ? 1 : 0;
        unansweredWrites += writes;
        AtomicReference<KeyReport> report = new AtomicReference<>();
        return Job.of(access, recorded(unit, writer), onResult)
                .enclosed(last -> report.set(KeyReport.decode(last)))
                .followedBy(() -> {
                    unansweredWrites -= writes;
                    return afterReply(report.get(), tracksReads);
                });
    }

    /** A unit with a further first and last reply, of which the last is a {@link KeyReport}. */
    public static Unit recorded(Unit unit, long writer) {
        List<Unit.Step> steps = new ArrayList<>();
        steps.add(new Unit.Step(0, Request.of("client", Text.bytes("record"), Text.bytes(writer))));
        steps.addAll(unit.steps());
        steps.add(new Unit.Step(0, Request.of("client", Text.bytes("report"))));
        return new Unit(unit.resp3(), unit.watches(), steps).needing(RecordingCommands.VERSION);
    }

    /** Runs just as a reply is sent, so that no invalidation of what it shows can precede it. */
    private Bytes afterReply(@Nullable KeyReport report, boolean tracksReads) {
        if (report != null && options != null) {
            isReplying = true;
            mayHaveEntries = true;
            table.onWritten(report, writer);
            if (tracksReads) {
                report.read().forEach(key -> table.onRead(this, key, report.moment()));
            }
            table.flush();
            isReplying = false;
        }
        return takeDue();
    }

    /** Invalidates all that the client may have cached, since this node hears of no changes. */
    public void onLeaderLost() {
        if (options != null && mayHaveEntries) {
            mayHaveEntries = false;
            table.invalidateEach(this);
            send();
        }
    }

    Set<Bytes> keys() {
        return keys;
    }

    boolean isBroadcast() {
        return options != null && options.mode() == TrackingOptions.Mode.BCAST;
    }

    boolean hasBegunBefore(long moment) {
        return beginMoment < moment;
    }

    boolean ignores(long changer) {
        return changer != TouchedKeys.ANYBODY && changer == writer;
    }

    void invalidate(Bytes message, Bytes key) {
        if (due.computeIfAbsent(message, absent -> new LinkedHashSet<>(2)).add(key)) {
            dueKeys++;
        }
    }

    void invalidateAll() {
        isAllDue = true;
    }

    /** As in Redis, the invalidations that a client's own write causes follow its reply. */
    void flush() {
        if (!isReplying && (unansweredWrites == 0 || dueKeys > HELD_MAX)) {
            send();
        }
    }

    private void send() {
        Bytes pushes = takeDue();
        if (!pushes.isEmpty()) {
            recipient.send(pushes);
        }
    }

    private Bytes takeDue() {
        if (due.isEmpty() && !isAllDue) {
            return Bytes.EMPTY;
        }
        List<List<Bytes>> messages = new ArrayList<>();
        due.values().forEach(named -> messages.add(List.copyOf(named)));
        if (isAllDue) {
            messages.add(List.of());
        }
        due = new LinkedHashMap<>();
        dueKeys = 0;
        isAllDue = false;
        return options == null ? Bytes.EMPTY : recipient.route(messages);
    }
}
