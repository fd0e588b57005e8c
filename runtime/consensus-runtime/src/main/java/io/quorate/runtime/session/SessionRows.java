package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.SubmitLimits;
import io.quorate.support.session.SessionTable;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored form of sessions, idempotency keys, timers and versions, and the rows that have changed since the last
 * commit. The first byte of a row's key is its kind.
 */
final class SessionRows implements SessionTable.Changes {

    /**
     * The kind of the row that holds the format's version and the group's time. This row exists once a session was
     * opened.
     */
    static final byte TIME = 't';

    /** The kind of a row that holds a session, keyed by its ID. */
    static final byte SESSION = 's';

    /** The kind of a row that holds a command's outcome, keyed by session ID and sequence number. */
    static final byte OUTCOME = 'o';

    /** The kind of a row that holds an idempotency key, keyed by its name. */
    static final byte KEY = 'k';

    /** The kind of a row that holds a timer, keyed by its name. */
    static final byte TIMER = 'a';

    static final Bytes TIME_KEY = Bytes.wrap(new byte[] {TIME});

    /** The key of the {@link VersionTable}. */
    static final Bytes VERSIONS_KEY = Bytes.wrap(new byte[] {'v'});

    /** The key of the {@link StateVersion}. Builds without versions ignore this row. */
    static final Bytes WRITER_KEY = Bytes.wrap(new byte[] {'w'});

    /** The key of the {@link SkippedSteps}. Release 0.6.0 ignores this row. */
    static final Bytes REJECTION_KEY = Bytes.wrap(new byte[] {'r'});

    private static final Bytes KEY_PREFIX = Bytes.wrap(new byte[] {KEY});
    private static final Bytes TIMER_PREFIX = Bytes.wrap(new byte[] {TIMER});
    private static final byte VERSION = 1;

    /** The format of rows that a build without versions must refuse, since it would drop some. */
    private static final byte VERSION_WITH_CONTEXT = 2;

    /** The format of rows that release 0.5.0 must refuse, since it misapplies callers' sessions. */
    private static final byte VERSION_WITH_CALLERS = 3;

    /** The format of rows that release 0.6.0 must refuse, since it ignores a store's upgrades. */
    private static final byte VERSION_WITH_UPGRADES = 4;

    /**
     * Whether changed rows are tracked. False for an in-memory state machine, whose rows are written only with a
     * snapshot.
     */
    private final boolean tracksChanges;

    private Map<Bytes, Optional<Bytes>> changed = new LinkedHashMap<>();

    /** The format that the group has changed to for good; 0 while it has not. */
    private byte lastingFormat;

    SessionRows(boolean tracksChanges) {
        this.tracksChanges = tracksChanges;
    }

    boolean isDurable() {
        return tracksChanges;
    }

    static Bytes sessionKey(long id) {
        return Bytes.wrap(
                ByteBuffer.allocate(1 + Long.BYTES).put(SESSION).putLong(id).array());
    }

    static Bytes outcomeKey(long id, long sequence) {
        ByteBuffer key = ByteBuffer.allocate(1 + 2 * Long.BYTES).put(OUTCOME);
        return Bytes.wrap(key.putLong(id).putLong(sequence).array());
    }

    static Bytes keyKey(Bytes name) {
        return KEY_PREFIX.concat(name);
    }

    /** The session ID (index 0) or the sequence number (index 1) in a row's key. */
    static long number(Bytes key, int index) {
        return key.asByteBuffer().getLong(1 + index * Long.BYTES);
    }

    static Map.Entry<Bytes, Bytes> rowOf(TimerTable.Timer timer) {
        return Map.entry(TIMER_PREFIX.concat(timer.name()), timer.encode());
    }

    static Map.Entry<Bytes, Bytes> rowOf(UsedKey key) {
        return Map.entry(keyKey(key.name()), key.encode());
    }

    /** The packed key in a row of the kind {@link #KEY}. */
    static byte[] packedKeyOf(Bytes key, Bytes value) {
        return UsedKey.decode(key.slice(1, key.size()), value).pack();
    }

    /** Whether a row has all the fields of its kind. */
    static boolean isComplete(Bytes key, Bytes value) {
        return !key.isEmpty()
                && switch (key.get(0)) {
                    case TIME -> value.size() >= 1 + Long.BYTES;
                    case SESSION -> key.size() == 1 + Long.BYTES && value.size() >= 3 * Long.BYTES;
                    case OUTCOME -> key.size() == 1 + 2 * Long.BYTES;
                    case KEY ->
                        key.size() <= 1 + SubmitLimits.KEY_BYTES_MAX && value.size() >= Long.BYTES + Integer.BYTES;
                    case TIMER -> value.size() >= 4 * Long.BYTES;
                    default -> true;
                };
    }

    /** Visits the rows of one kind. */
    static void forEach(Map<Bytes, Bytes> stored, byte kind, BiConsumer<Bytes, Bytes> visitor) {
        stored.forEach((key, value) -> {
            if (key.get(0) == kind) {
                visitor.accept(key, value);
            }
        });
    }

    /** The rows of the {@link VersionTable} and the {@link StateVersion} among stored ones. */
    static Map<Bytes, Bytes> ofVersions(Map<Bytes, Bytes> stored) {
        return Stream.of(VERSIONS_KEY, WRITER_KEY)
                .filter(stored::containsKey)
                .collect(Collectors.toMap(key -> key, stored::get));
    }

    /** The group's time in stored rows; 0 if it has none. */
    static long timeOf(Map<Bytes, Bytes> stored) {
        Bytes time = stored.get(TIME_KEY);
        return time == null ? 0 : decodeTime(time);
    }

    static Bytes encodeTime(long millis, boolean needsContext) {
        return encodeTime(needsContext ? VERSION_WITH_CONTEXT : VERSION, millis);
    }

    private static Bytes encodeTime(byte format, long millis) {
        return Bytes.wrap(
                ByteBuffer.allocate(1 + Long.BYTES).put(format).putLong(millis).array());
    }

    static long decodeTime(Bytes value) {
        if (value.get(0) < VERSION || value.get(0) > VERSION_WITH_UPGRADES) {
            throw new ConsensusError.Mismatch(
                            "format of sessions", VERSION + " to " + VERSION_WITH_UPGRADES, "" + value.get(0))
                    .asException();
        }
        return value.asByteBuffer().getLong(1);
    }

    /** The value of the row {@link #TIME}, in the oldest format that the state allows. */
    Bytes timeRow(long millis, boolean needsContext) {
        return hasCallers() ? encodeTime(lastingFormat, millis) : encodeTime(millis, needsContext);
    }

    /** Whether every member has known remote callers since some command. */
    boolean hasCallers() {
        return lastingFormat >= VERSION_WITH_CALLERS;
    }

    /** Changes to the format of a group with remote callers, for good. */
    void beginCallers(long timeMillis) {
        lastingFormat = (byte) Math.max(lastingFormat, VERSION_WITH_CALLERS);
        putTime(timeMillis, true);
    }

    /** Changes to the format of a group whose store has an upgrade, for good. */
    void beginUpgrades(long timeMillis) {
        lastingFormat = VERSION_WITH_UPGRADES;
        putTime(timeMillis, true);
    }

    void loadFormat(Map<Bytes, Bytes> stored) {
        Bytes time = stored.get(TIME_KEY);
        lastingFormat = time != null && time.get(0) >= VERSION_WITH_CALLERS ? time.get(0) : 0;
    }

    /** Returns the changed rows, and forgets them. */
    Map<Bytes, Optional<Bytes>> takeChanges() {
        Map<Bytes, Optional<Bytes>> taken = changed;
        changed = new LinkedHashMap<>();
        return taken;
    }

    void putTime(long millis, boolean needsContext) {
        if (tracksChanges) {
            changed.put(TIME_KEY, Optional.of(timeRow(millis, needsContext)));
        }
    }

    void putVersions(VersionTable versions, long timeMillis) {
        putTime(timeMillis, true);
        if (tracksChanges) {
            changed.put(VERSIONS_KEY, Optional.of(versions.encode()));
        }
    }

    void putRejection(Bytes row) {
        if (tracksChanges) {
            changed.put(REJECTION_KEY, Optional.of(row));
        }
    }

    void putTimer(TimerTable.Timer timer) {
        if (tracksChanges) {
            changed.put(TIMER_PREFIX.concat(timer.name()), Optional.of(timer.encode()));
        }
    }

    void deleteTimer(Bytes name) {
        if (tracksChanges) {
            changed.put(TIMER_PREFIX.concat(name), Optional.empty());
        }
    }

    @Override
    public void putSession(SessionTable.Session session) {
        if (tracksChanges) {
            changed.put(sessionKey(session.id()), Optional.of(session.encode()));
        }
    }

    @Override
    public void deleteSession(long id) {
        if (tracksChanges) {
            changed.put(sessionKey(id), Optional.empty());
        }
    }

    void putOutcome(long id, long sequence, Bytes outcome) {
        if (tracksChanges) {
            changed.put(outcomeKey(id, sequence), Optional.of(outcome));
        }
    }

    @Override
    public void deleteOutcome(long id, long sequence) {
        if (tracksChanges) {
            changed.put(outcomeKey(id, sequence), Optional.empty());
        }
    }

    void putKey(UsedKey key) {
        if (tracksChanges) {
            changed.put(keyKey(key.name()), Optional.of(key.encode()));
        }
    }

    void deleteKey(Bytes name) {
        if (tracksChanges) {
            changed.put(keyKey(name), Optional.empty());
        }
    }
}
