package io.quorate.runtime.position;

import io.quorate.api.ConsensusError;
import io.quorate.api.Position;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The numbers by which positions name a group's history: hashes of its IDs. A restore begins a new history.
 * Thread-safe.
 *
 * <p>Nodes that found a history at the same time know it by different IDs until they meet. So a replica gives out the
 * ID that it has now, and accepts every one that it has heard of.
 */
public final class HistoryNames {
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Known(List<Long> names, long atNanos) {}

    private final Supplier<List<String>> ids;
    private final LongSupplier nanoTime;
    private volatile @Nullable Known known;

    /**
     * @param ids the present ID, and then the others; none while the replica does not know its history. It must not
     *     block, and must never lose an ID
     */
    public HistoryNames(Supplier<List<String>> ids, LongSupplier nanoTime) {
        this.ids = ids;
        this.nanoTime = nanoTime;
    }

    boolean isKnown() {
        return known != null || !read().isEmpty();
    }

    /** The position with this index. The history must be known. */
    Position at(long index) {
        Known last = known;
        boolean isFresh = last != null && nanoTime.getAsLong() - last.atNanos < REFRESH_NANOS;
        return new Position((last != null && isFresh ? last.names : read()).get(0), index);
    }

    /** Why a position is refused; null if it is this group's, or the history is not known yet. */
    @Nullable
    ConsensusError refusalOf(Position position) {
        Known last = known;
        if (position.equals(Position.START) || (last != null && last.names.contains(position.history()))) {
            return null;
        }
        List<Long> names = read();
        return names.isEmpty() || names.contains(position.history())
                ? null
                : new ConsensusError.Mismatch(
                        "history of a position, which is of another group or from before a restore",
                        HexFormat.of().toHexDigits(names.get(0)),
                        HexFormat.of().toHexDigits(position.history()));
    }

    private List<Long> read() {
        List<Long> names = ids.get().stream().map(HistoryNames::hash).toList();
        if (!names.isEmpty()) {
            known = new Known(names, nanoTime.getAsLong());
        }
        return names;
    }

    /** Applications store positions, so this must never change. 0 is left to the start. */
    public static long hash(String id) {
        UUID hash = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
        return (hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()) | 1;
    }
}
