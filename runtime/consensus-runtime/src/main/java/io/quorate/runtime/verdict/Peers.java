package io.quorate.runtime.verdict;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.session.Step;
import io.quorate.runtime.support.Fields;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the peers for their {@link Testimony}, and keeps the latest. Used on one lane. */
final class Peers {

    private static final String TOPIC = "verdicts";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** How the latest question to a peer has ended. */
    enum Contact {
        UNKNOWN,
        ANSWERS,
        SILENT,

        /** Its release rejects no commands in this way, or its state machine is not a typed one. */
        OLDER
    }

    /** What the owner learns, on the lane. */
    interface Listener {

        /** A question has ended, with or without an answer. */
        void onHeard();

        /** A peer says that it has news, and that this is its newest rejected step. */
        void onNews(NodeId peer, Step newest);
    }

    private static final class Peer {
        Contact contact = Contact.UNKNOWN;

        @Nullable
        Testimony testimony;

        long asked;
        long ended;

        /** Whether it is known to serve the topic; null until it has answered or asked. */
        @Nullable
        Boolean isCapable;
    }

    private record Question(Step newest, boolean hasNews) {}

    private final PeerCalls calls;
    private final Executor lane;
    private final Listener listener;
    private final Supplier<Step> newest;
    private final Map<NodeId, Peer> peers = new TreeMap<>();

    Peers(PeerCalls calls, Executor lane, Supplier<Step> newest, Listener listener) {
        this.calls = calls;
        this.lane = lane;
        this.newest = newest;
        this.listener = listener;
    }

    /** @param own gets the asker and its newest rejected step, on the loop lane */
    void serve(BiFunction<NodeId, Step, Testimony> own) {
        calls.serve(TOPIC, (from, request) -> {
            Question question = Fields.read(request, in -> new Question(Step.readFrom(in), in.readBoolean()));
            lane.execute(() -> onQuestion(from, question));
            return CompletableFuture.completedFuture(
                    own.apply(from, question.newest()).encode());
        });
    }

    private void onQuestion(NodeId from, Question question) {
        peer(from).isCapable = true;
        if (question.hasNews()) {
            listener.onNews(from, question.newest());
        }
    }

    private Peer peer(NodeId id) {
        return peers.computeIfAbsent(id, any -> new Peer());
    }

    /** @param hasNews makes the peer ask back, if it waits for anything */
    void ask(NodeId id, boolean hasNews) {
        Peer peer = peer(id);
        long number = ++peer.asked;
        Bytes question = Fields.write(out -> {
            newest.get().writeTo(out);
            out.writeBoolean(hasNews);
        });
        calls.call(id, TOPIC, question, TIMEOUT)
                .thenApply(Testimony::decode)
                .whenComplete((answer, failure) -> lane.execute(() -> onEnd(peer, number, answer, failure)));
    }

    private void onEnd(Peer peer, long number, @Nullable Testimony answer, @Nullable Throwable failure) {
        if (number < peer.ended) {
            return;
        }
        peer.ended = number;
        peer.testimony = answer;
        if (failure == null) {
            peer.contact = Contact.ANSWERS;
            peer.isCapable = true;
        } else if (PeerCalls.errorOf(failure) instanceof ConsensusError.Invalid) {
            peer.contact = Contact.OLDER;
            peer.isCapable = false;
        } else {
            peer.contact = Contact.SILENT;
        }
        listener.onHeard();
    }

    /** Forgets how questions have ended, since that may be long ago. */
    void expire() {
        for (Peer peer : peers.values()) {
            peer.contact = Contact.UNKNOWN;
            peer.testimony = null;
        }
    }

    boolean isAsked(NodeId id) {
        return peer(id).asked > peer(id).ended;
    }

    Contact contact(NodeId id) {
        return peer(id).contact;
    }

    /** Null unless the latest question was answered. */
    @Nullable
    Testimony testimony(NodeId id) {
        return peer(id).testimony;
    }

    /** Whether a peer has lacked the topic when it was last heard. */
    boolean isOlder(NodeId id) {
        return Boolean.FALSE.equals(peer(id).isCapable);
    }

    /** Whether a peer's release is unknown, since it has neither asked nor answered in this run. */
    boolean isUnheard(NodeId id) {
        return peer(id).isCapable == null;
    }
}
