package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The configurations that this node knows to be decided, by their slots, and all members that it has ever seen in a
 * configuration.
 *
 * <p>Invariant: which configuration governs a slot follows from the decided slots before it, and from nothing else.
 */
final class Configurations {

    private final TreeMap<Long, Configuration> decided = new TreeMap<>();
    private final Map<NodeId, Member> seen = new TreeMap<>();

    private boolean mayHaveInitialData;

    Configurations(Configuration initial) {
        addMembers(initial);
        decided.put(initial.version(), initial);
    }

    /** The newest decided configuration. It governs the first undecided slot. */
    Configuration current() {
        return decided.lastEntry().getValue();
    }

    /** The configuration that governs the slot after {@code position}. */
    Configuration after(long position) {
        Map.Entry<Long, Configuration> entry = decided.floorEntry(position);
        return entry == null ? decided.firstEntry().getValue() : entry.getValue();
    }

    void onInitialData() {
        mayHaveInitialData = true;
    }

    /**
     * Whether a node must get slot 1 within a snapshot. Only the founding voters have the state before that slot, and
     * after a change of the members, an ID no longer tells who they are.
     */
    boolean lacksInitialData(NodeId node) {
        return mayHaveInitialData && (current().version() > 0 || !current().isVoter(node));
    }

    /** Adds a configuration that was decided. Its version is its slot. */
    void decide(Configuration next) {
        long before = current().version();
        check(next.previous() == before, "no members skipped: follows %d, not %d", next.previous(), before);
        check(next.version() > before, "no members skipped: slot %d after %d", next.version(), before);
        addMembers(next);
        decided.put(next.version(), next);
    }

    /** Starts from the configuration of a snapshot, which governs the slot after {@code position}. */
    void startAt(Configuration inEffect, long position) {
        long version = inEffect.version();
        long before = current().version();
        check(version <= position, "no members skipped: slot %d at %d", version, position);
        check(version >= before, "no members skipped: slot %d after %d", version, before);
        addMembers(inEffect);
        decided.headMap(inEffect.version(), true).clear();
        decided.put(inEffect.version(), inEffect);
    }

    /** Forgets the configurations that govern no slot above {@code position}. */
    void forgetBefore(long position) {
        decided.headMap(after(position).version(), false).clear();
    }

    /**
     * Records the addresses of the members of a configuration that may take effect.
     *
     * @return whether any of them is new
     */
    boolean addMembers(Configuration possible) {
        boolean anyNew = false;
        for (Member member : possible.members()) {
            anyNew |= !member.equals(seen.put(member.id(), member));
        }
        return anyNew;
    }

    /**
     * If {@code value} is a configuration, records the addresses of its members. Returns whether any of them is new.
     */
    boolean addMembers(long slot, @Nullable Value value) {
        return value != null
                && value.kind() == Value.Kind.CONFIGURATION
                && addMembers(Configuration.decode(slot, value.payload()));
    }

    /** Records the members of a configuration, and passes any new addresses to the host. */
    void registerMembers(Configuration possible, Effects<PaxosMessage> effects) {
        if (addMembers(possible)) {
            effects.membership(reachable());
        }
    }

    /**
     * Records the members of all configurations among the items, even of those that may never take effect, and passes
     * any new addresses to the host.
     */
    void registerMembers(List<Item> items, Effects<PaxosMessage> effects) {
        boolean anyNew = false;
        for (Item item : items) {
            anyNew |= addMembers(item.slot(), item.value());
        }
        if (anyNew) {
            effects.membership(reachable());
        }
    }

    /** A member of any configuration that this node has seen. */
    Optional<Member> member(NodeId id) {
        return Optional.ofNullable(seen.get(id));
    }

    /** All other nodes in the configurations that this node has seen. */
    List<NodeId> others(NodeId self) {
        List<NodeId> others = new ArrayList<>(seen.keySet());
        others.remove(self);
        return others;
    }

    /**
     * The current members, plus all other known members whose address no current member uses. A node that is behind
     * must be able to fetch values from former members.
     */
    Membership reachable() {
        List<Member> all = new ArrayList<>(current().members());
        for (Member other : seen.values()) {
            boolean free = true;
            for (Member member : all) {
                free &= !member.id().equals(other.id());
                free &= !member.address().equals(other.address());
            }
            if (free) {
                all.add(other);
            }
        }
        return new Membership(current().version(), all);
    }

    /** The header of a snapshot at {@code position}. */
    Bytes header(long position) {
        Configuration inEffect = after(position);
        long since = inEffect.version();
        check(since <= position, "no members skipped: slot %d at %d", since, position);
        byte[] version =
                ByteBuffer.allocate(Long.BYTES).putLong(inEffect.version()).array();
        return Bytes.wrap(version).concat(inEffect.payload());
    }

    /**
     * Reads a {@link #header}.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    static Configuration fromHeader(Bytes header) {
        if (header.size() < Long.BYTES) {
            throw new IllegalArgumentException("a header of " + header.size() + " bytes");
        }
        long version = header.asByteBuffer().getLong();
        return Configuration.decode(version, header.slice(Long.BYTES, header.size()));
    }
}
