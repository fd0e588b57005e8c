package io.quorate.runtime.history;

import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.HistoryStatus.Problem;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.runtime.history.Hello.Belongs;
import io.quorate.runtime.host.BootTokens;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What the {@link HistoryHandshake} has last heard from one node ID, and sent to it. */
final class Contact {

    /** How long a message says something about the present. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * How long a peer must send envelopes and no hello to count as an old release, if its transport does not tell what
     * it presented.
     */
    private static final long NO_HELLO_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final NodeId node;

    /** The last hello; null if there was none. */
    private @Nullable Hello hello;

    /** When a release without hellos last used the ID; empty if there was a hello since. */
    private OptionalLong oldReleaseNanos = OptionalLong.empty();

    /** The last boot that has given one of the {@link ReleaseSigns}; null if none has. */
    private @Nullable UUID oldBoot;

    private long heardNanos;
    private long refusedNanos;

    /** The number of the present connection to the peer; -1 if there is none. */
    private long connection = -1;

    private OptionalLong unknownSince = OptionalLong.empty();
    private OptionalLong askedNanos = OptionalLong.empty();
    private OptionalLong guestSince = OptionalLong.empty();
    private boolean owesReply;

    /** Whether an envelope was refused since the last hello, so that the peer may have restarted. */
    private boolean isInDoubt;

    private boolean isAdmitted;

    Contact(NodeId node) {
        this.node = node;
    }

    /** Returns whether the hello comes from another boot than the last one. */
    boolean onHello(Hello received, long now) {
        boolean isNewBoot = hello == null || !hello.boot().equals(received.boot());
        hello = received;
        oldReleaseNanos = OptionalLong.empty();
        heardNanos = now;
        unknownSince = OptionalLong.empty();
        isInDoubt = false;
        owesReply |= received.wantsReply();
        return isNewBoot;
    }

    /**
     * Notes an envelope that had no pass.
     *
     * @param presented what its sender presented; empty if the transport does not tell
     */
    void onRefused(Optional<UUID> presented, long now) {
        isInDoubt = true;
        refusedNanos = now;
        unknownSince = OptionalLong.of(unknownSince.orElse(now));
        boolean isOldRelease = presented.isPresent()
                ? !BootTokens.isToken(presented.get())
                : now - unknownSince.getAsLong() >= NO_HELLO_NANOS;
        if (isOldRelease) {
            oldReleaseNanos = OptionalLong.of(now);
        }
    }

    /**
     * Notes an envelope that only a release before 0.6.0 sends.
     *
     * @param presented what its sender presented; empty if the transport does not tell
     */
    void onOldSign(Optional<UUID> presented) {
        if (hello != null) {
            oldBoot = presented.orElse(hello.boot());
        }
    }

    private boolean isOldBoot() {
        return hello != null && hello.boot().equals(oldBoot);
    }

    /** A new connection gets a hello at once, since an empty peer listens only briefly for one. */
    void onLink(PeerLink link) {
        long present = link.connected() ? link.connects() : -1;
        if (link.connected() && present != connection) {
            hurry();
        }
        connection = present;
    }

    /** Whether the node sends envelopes, and has not said lately whether it has a history. */
    boolean callsWithoutHello(long now) {
        return isInDoubt && now - refusedNanos < RECENT_NANOS && (hello == null || !isRecent(now));
    }

    Optional<Hello> lastHello() {
        return Optional.ofNullable(hello);
    }

    /** The problem that the peer runs a release before 0.6.0. */
    Optional<Problem> oldRelease(NodeId self, long now) {
        String text = "node %s runs Quorate 0.5.0 or older, and node %s serves only peers of 0.6.0 and later";
        return isOldRelease(now) ? problem(Kind.OLD_RELEASE, text.formatted(node, self)) : Optional.empty();
    }

    /** Whether a release before 0.6.0 uses the ID, and no later one does. */
    boolean isOnlyOldRelease(long now) {
        return isOldRelease(now) && (hello == null || !isRecent(now) || isOldBoot());
    }

    private boolean isOldRelease(long now) {
        return (isOldBoot() && isRecent(now))
                || (oldReleaseNanos.isPresent() && now - oldReleaseNanos.getAsLong() < RECENT_NANOS);
    }

    boolean isRecent(long now) {
        return now - heardNanos < RECENT_NANOS;
    }

    /** The history in the last hello. */
    Optional<History> history() {
        return hello != null && hello.standing() instanceof Belongs belongs
                ? Optional.of(belongs.history())
                : Optional.empty();
    }

    /**
     * Grants or refuses a pass, for a node that has a history.
     *
     * @param wasAdded whether a change of the membership has made, or kept, the peer a member
     * @param isMisled see {@link Belongs#isMisled}, for this node
     */
    void judge(HistoryStore store, boolean wasAdded, boolean isMisled, Passes passes) {
        if (hello == null) {
            return;
        }
        History own = store.history().orElseThrow();
        if (!isOldBoot() && hello.standing() instanceof Belongs belongs && cannotConflict(own, belongs.history())) {
            // Misled nodes could elect each other. A node whose log has added one will not, and
            // only its log puts the wrong members right.
            isAdmitted = (!belongs.isMisled() || wasAdded) && (!isMisled || belongs.hasAddedReceiver());
            passes.grant(node, hello.boot(), isAdmitted);
        } else {
            isAdmitted = false;
            passes.refuse(node, hello.boot());
        }
    }

    /**
     * Whether both sides have stored what the other knows. Until then, either may know a founder by another storage, or
     * learn of one. Inherited histories never conflict, so that an upgrade interrupts nothing.
     */
    private static boolean cannotConflict(History own, History theirs) {
        return own.isSameAs(theirs)
                && knowsAllOf(own, theirs)
                && (own.origin() == History.Origin.INHERITED || knowsAllOf(theirs, own));
    }

    private static boolean knowsAllOf(History one, History other) {
        return one.mergedWith(other).equals(one);
    }

    /** Whether both sides know all that they need of each other. */
    boolean isSettled(HistoryStore store) {
        return isAdmitted
                && !isInDoubt
                && hello != null
                && hello.echo().equals(store.boot())
                && knowsAllOf(history().orElseThrow(), store.history().orElseThrow());
    }

    /** Whether the peer has this node's history, and is up. */
    boolean isInContact(long now) {
        return isAdmitted && isRecent(now);
    }

    /** Makes the next request due at once. */
    void hurry() {
        askedNanos = OptionalLong.empty();
    }

    /** Whether to ask the peer for a hello now. If so, it counts as asked. */
    boolean takeRequestDue(long intervalNanos, long now) {
        boolean isDue = askedNanos.isEmpty() || now - askedNanos.getAsLong() >= intervalNanos;
        if (isDue) {
            askedNanos = OptionalLong.of(now);
        }
        return isDue;
    }

    /** Whether the peer waits for a hello. If so, it counts as answered. */
    boolean takeReplyDue() {
        boolean isDue = owesReply;
        owesReply = false;
        return isDue;
    }

    /**
     * The peer's own address, while it asks. It needs an answer even if this node does not list it: it may otherwise
     * found a history beside this node's, or never learn of its removal, or it may lead with members that this node has
     * yet to hear of.
     */
    Optional<Member> asGuest(long now) {
        if (hello != null && hello.wantsReply()) {
            guestSince = OptionalLong.of(heardNanos);
        }
        return hello != null && guestSince.isPresent() && now - guestSince.getAsLong() < RECENT_NANOS
                ? Optional.of(Member.voter(node, hello.address()))
                : Optional.empty();
    }

    /**
     * Why the peer is refused, if it needs a person. A peer that has lost its data stops, so that problem stays until
     * the ID is heard again.
     *
     * @param isPeer whether this node connects to that ID
     */
    Optional<Problem> problem(HistoryStore store, boolean isPeer, long now) {
        History own = store.history().orElseThrow();
        NodeId self = store.self().node();
        Optional<Problem> old = oldRelease(self, now);
        if (isPeer && old.isPresent()) {
            return old;
        }
        Optional<History> other = history().filter(theirs -> !own.isSameAs(theirs));
        if (other.isPresent() && hello != null && isRecent(now)) {
            String text = "node %s at %s belongs to the history %s, and node %s to %s";
            return problem(
                    Kind.OTHER_HISTORY,
                    text.formatted(node, hello.address(), other.get().id(), self, own.id()));
        }
        if (isPeer && isRecent(now) && hasOtherBackupThan(own)) {
            String text =
                    "node %s is up with a restored backup, but stays out: the group of node %s began without that backup";
            return problem(Kind.FOUNDERS_DIFFER, text.formatted(node, self));
        }
        boolean isUnknownStorage = hello != null
                && hello.standing() instanceof Hello.Fresh fresh
                && !fresh.voters().isEmpty()
                && own.knowsOtherwise(hello.sender());
        String text = "node %s has lost what it had stored: node %s knows it by another storage";
        return isUnknownStorage && isPeer ? problem(Kind.DATA_LOST, text.formatted(node, self)) : Optional.empty();
    }

    private boolean hasOtherBackupThan(History own) {
        return hello != null
                && hello.standing() instanceof Hello.Fresh fresh
                && fresh.beginning() != 0
                && fresh.beginning() != RestoreNotice.LOADING
                && fresh.beginning() != own.beginning();
    }

    private Optional<Problem> problem(Kind kind, String description) {
        return Optional.of(new Problem(kind, node, description));
    }
}
