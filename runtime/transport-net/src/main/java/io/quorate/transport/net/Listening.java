package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A group's listener, with the threads that are calling it. */
final class Listening {

    private static final Logger LOG = LoggerFactory.getLogger(Listening.class);

    private final EnvelopeListener listener;
    private final Set<Thread> inside = new HashSet<>();
    private volatile boolean ended;

    Listening(EnvelopeListener listener) {
        this.listener = listener;
    }

    boolean isPrompt() {
        return listener.isPrompt();
    }

    /**
     * Registers this thread as being in a call of the listener, until {@link #leave}. Returns false if the listener was
     * removed, or this thread is already registered.
     */
    synchronized boolean enter() {
        return !ended && inside.add(Thread.currentThread());
    }

    synchronized void leave() {
        inside.remove(Thread.currentThread());
        notifyAll();
    }

    /** Calls the listener, and returns whether it accepted the envelope. Requires {@link #enter}. */
    boolean deliver(Channel channel, Envelope envelope, @Nullable UUID presented) {
        if (ended) {
            return false;
        }
        try {
            listener.onEnvelope(channel, envelope, presented);
            return true;
        } catch (RuntimeException e) {
            LOG.warn("node {} failed to process an envelope", envelope.to(), e);
            return false;
        }
    }

    /** Passes on that a peer is down, unless the listener was removed. */
    void onPeerDown(NodeId peer) {
        if (enter()) {
            try {
                listener.onPeerDown(peer);
            } catch (RuntimeException e) {
                LOG.warn("a listener failed at the loss of node {}", peer, e);
            } finally {
                leave();
            }
        }
    }

    /** Prevents new calls of the listener. */
    synchronized void end() {
        ended = true;
    }

    /**
     * Waits for the calls of the listener that are in progress on other threads to end, but not beyond the deadline.
     */
    synchronized void awaitEnd(long deadlineNanos) {
        boolean interrupted = false;
        while (busy()) {
            long millis = (deadlineNanos - System.nanoTime()) / 1_000_000;
            if (millis <= 0) {
                break;
            }
            try {
                wait(millis);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean busy() {
        return inside.size() > (inside.contains(Thread.currentThread()) ? 1 : 0);
    }
}
