package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.SubmitLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * The idempotency keys of a group, each with the outcome of its command. They expire by the group's time, and never
 * sooner: at the limit, a new key is refused.
 */
final class IdempotencyKeys {

    /** The maximum number of expired keys that one command removes. */
    private static final int EXPIRED_PER_COMMAND = 16;

    /** The heap that a key takes beside its packed bytes, on average. */
    private static final int OVERHEAD_BYTES = 45;

    /** The keys that a member is taken to have room for until it is heard. */
    private static final int UNHEARD_COUNT = 1_000_000;

    /** A key keeps a result of up to this size whatever the heap holds. */
    private static final int ALWAYS_KEPT_BYTES = 4 << 10;

    private final SessionRows rows;
    private final Predicate<Bytes> mayDrop;
    private final KeyHeap heap;
    private KeyIndex byName = new KeyIndex();
    private PriorityQueue<byte[]> byDeadline = new PriorityQueue<>(UsedKey::compare);

    /** Expired keys that were used again. They leave {@link #byDeadline} only from its head. */
    private final Set<byte[]> replaced = Collections.newSetFromMap(new IdentityHashMap<>(1));

    private long packedBytes;
    private volatile int bytesPerKey = OVERHEAD_BYTES;

    /** The limit in the last applied command; after a load, a little more than the loaded keys. */
    private volatile int lastCountMax;

    /** @param mayDrop whether a key may lose this outcome if the heap has no room for it */
    IdempotencyKeys(SessionRows rows, Predicate<Bytes> mayDrop) {
        this.mayDrop = mayDrop;
        this.rows = rows;
        this.heap = new KeyHeap(rows.isDurable());
    }

    KeyHeap heap() {
        return heap;
    }

    /**
     * The limit that a new command carries. Any thread may call this.
     *
     * @param spareBytes what every member that was heard can spare; a limit that the application has chosen may take
     *     twice as much
     * @param hasHeardAll if not, the default does not rise. Nor does it fall for that reason, which would refuse all
     *     new keys of a busy group while a member is down
     */
    int countMax(SubmitLimits limits, long spareBytes, boolean hasHeardAll) {
        if (limits.keysMax() != SubmitLimits.DEFAULT.keysMax()) {
            return (int) Math.min(limits.keysMax(), spareBytes / bytesPerKey * 2);
        }
        long fitting = Math.min(limits.keysMax(), spareBytes / bytesPerKey);
        return (int) (hasHeardAll ? fitting : Math.min(fitting, Math.max(UNHEARD_COUNT, lastCountMax)));
    }

    void onLoaded() {
        boolean hasCallers = byDeadline.stream().map(UsedKey::nameOf).anyMatch(CallerIds::isKey);
        // Remote callers may fill only three quarters of the limit.
        lastCountMax = size() + size() / (hasCallers ? 2 : 8);
    }

    void clear() {
        byName = new KeyIndex();
        byDeadline = new PriorityQueue<>(UsedKey::compare);
        replaced.clear();
        packedBytes = 0;
        account(0);
    }

    void load(byte[] packed) {
        byName.add(packed);
        byDeadline.add(packed);
        account(packed.length);
    }

    private void account(int addedBytes) {
        packedBytes += addedBytes;
        bytesPerKey = OVERHEAD_BYTES + (int) (packedBytes / Math.max(1, size()));
        heap.set(packedBytes + (long) size() * OVERHEAD_BYTES);
    }

    private int size() {
        return byDeadline.size() - replaced.size();
    }

    /** The packed keys, which never change. */
    List<byte[]> copy() {
        List<byte[]> copy = new ArrayList<>(byDeadline);
        if (!replaced.isEmpty()) {
            copy.removeIf(replaced::contains);
        }
        return copy;
    }

    /** Removes some of the expired keys. */
    void expire(long nowMillis) {
        int removed = 0;
        while (removed < EXPIRED_PER_COMMAND
                && !byDeadline.isEmpty()
                && UsedKey.deadlineOf(byDeadline.element()) < nowMillis) {
            byte[] first = byDeadline.remove();
            if (replaced.isEmpty() || !replaced.remove(first)) {
                forget(first);
                removed++;
            }
        }
    }

    boolean contains(Bytes name) {
        return byName.get(name) != null;
    }

    /** Returns the encoded outcome for a key. Only the key's first use calls {@code execute}. */
    Bytes executeOnce(SessionCommand.Key key, Bytes command, long nowMillis, Supplier<Bytes> execute) {
        recordLimit(key);
        int checksum = checksum(command);
        byte[] packed = byName.get(key.name());
        if (packed != null) {
            UsedKey known = UsedKey.unpack(packed);
            if (known.deadlineMillis() >= nowMillis) {
                return known.checksum() == checksum
                        ? known.outcome()
                        : Outcome.of(Outcome.Kind.KEY_REUSED).encode();
            }
            replaced.add(packed);
            forget(packed);
        }
        if (size() >= key.keysMax()) {
            return Outcome.of(Outcome.Kind.TOO_MANY_KEYS).encode();
        }
        Bytes outcome = execute.get();
        Bytes kept = fits(outcome) || !mayDrop.test(outcome) ? outcome : KeptResults.ABSENT;
        UsedKey used = new UsedKey(key.name(), nowMillis + key.lifetimeMillis(), checksum, kept);
        load(used.pack());
        rows.putKey(used);
        return outcome;
    }

    /** The limit of keys follows the size of their results, but a burst is sent before those are known. */
    private boolean fits(Bytes outcome) {
        return outcome.size() <= ALWAYS_KEPT_BYTES || (packedBytes + outcome.size()) / 3 * 2 <= heap.spareBytes();
    }

    /**
     * The limit of a busy user is not the group's. Taking it for that would lower the limit with each command while a
     * member is unheard.
     */
    private void recordLimit(SessionCommand.Key key) {
        int limit = key.keysMaxOfGroup();
        // The margin is for rounding.
        int ofBusyUser = KeyShares.withoutReserve(lastCountMax) - 4;
        if (!CallerIds.isKey(key.name()) || limit > lastCountMax || limit < ofBusyUser) {
            lastCountMax = limit;
        }
    }

    private void forget(byte[] packed) {
        Bytes name = UsedKey.nameOf(packed);
        byName.remove(name);
        account(-packed.length);
        rows.deleteKey(name);
    }

    private static int checksum(Bytes command) {
        CRC32C crc = new CRC32C();
        command.update(crc);
        return (int) crc.getValue();
    }
}
