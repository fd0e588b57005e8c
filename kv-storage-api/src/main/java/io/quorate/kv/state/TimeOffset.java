package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How far the group's time is ahead of Unix time. The group's time never goes back, so when the nodes' clocks are
 * stepped, this offset changes instead. It is used only to convert absolute times: no key or session expires earlier or
 * later because it changes.
 *
 * @param millis the current offset
 * @param earlier smaller offsets that applied before, in ascending order. They are kept because the step that replaced
 *     them may have been a mistake, and the clocks may be stepped forward again.
 */
public record TimeOffset(long millis, List<Long> earlier) {

    /** The offset of a group whose clocks were never stepped. */
    public static final TimeOffset NONE = new TimeOffset(0, List.of());

    private static final int EARLIER_MAX = 8;

    /**
     * The tolerance for recognizing that the clocks, after being stepped back, were stepped forward again: they may
     * remain this far behind their original time, and still count as restored.
     */
    private static final long DRIFT_MILLIS_MAX = 60_000;

    public TimeOffset {
        earlier = List.copyOf(earlier);
    }

    /**
     * The offset to add to a node's clock to get the timestamp of a command. Normally this is {@link #millis()}. But if
     * clocks that were stepped back have jumped forward again, it is the earlier offset that applied before the step:
     * keeping the larger offset would make the group's time jump ahead, and keys expire early.
     *
     * @param leadMillis how far the group's time is ahead of the clocks now
     */
    public long inEffect(long leadMillis) {
        for (int i = 0; i < earlier.size(); i++) {
            long before = earlier.get(i);
            if (leadMillis - before <= Math.min((millis - before) / 2, DRIFT_MILLIS_MAX)) {
                return before;
            }
        }
        return millis;
    }

    /**
     * Returns an offset of {@code newMillis}, whose {@code earlier} list is made of those of this object's offsets,
     * current or earlier, that are smaller than {@code newMillis}.
     *
     * @param toleranceMillis an earlier offset within this distance of the new one is forgotten
     */
    public TimeOffset changedTo(long newMillis, long toleranceMillis) {
        List<Long> below = new ArrayList<>(earlier);
        below.add(millis);
        below.removeIf(before -> before >= newMillis - toleranceMillis);
        return new TimeOffset(newMillis, trimmed(below));
    }

    /** Returns this offset with one more earlier offset, which is never the one that is dropped. */
    public TimeOffset withEarlier(long earlierMillis) {
        List<Long> extended = new ArrayList<>(earlier);
        extended.add(earlierMillis);
        return new TimeOffset(millis, trimmed(extended).stream().sorted().toList());
    }

    private static List<Long> trimmed(List<Long> offsets) {
        if (offsets.size() > EARLIER_MAX) {
            // Drop the second smallest offset. The smallest is kept, since it is the one to return
            // to if all steps of the clocks are undone.
            offsets.remove(1);
        }
        return offsets;
    }

    /** The smallest of the present offset and the earlier ones. */
    public long smallestMillis() {
        return earlier.isEmpty() ? millis : earlier.get(0);
    }

    /**
     * The command that sets this offset. It is a {@link VersionedStore#UPGRADE} command with an argument, and so also
     * upgrades the state. Propose it only once all replicas support the upgrade.
     */
    public KvCommand.Run command(KvLimits limits, List<NodeId> members) {
        return new KvCommand.Run(VersionedStore.UPGRADE, List.of(encode()), limits, members);
    }

    Bytes encode() {
        byte[] bytes = new byte[Long.BYTES * (1 + earlier.size())];
        ByteBuffer out = ByteBuffer.wrap(bytes).putLong(millis);
        earlier.forEach(out::putLong);
        return Bytes.wrap(bytes);
    }

    /** The offset in these bytes; empty if they are malformed. */
    static Optional<TimeOffset> decode(Bytes bytes) {
        if (bytes.isEmpty() || bytes.size() % Long.BYTES != 0) {
            return Optional.empty();
        }
        ByteBuffer in = bytes.asByteBuffer();
        long millis = in.getLong();
        List<Long> earlier = new ArrayList<>();
        while (in.hasRemaining()) {
            earlier.add(in.getLong());
        }
        return Optional.of(new TimeOffset(millis, earlier));
    }
}
