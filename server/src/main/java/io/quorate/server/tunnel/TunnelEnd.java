package io.quorate.server.tunnel;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.server.tunnel.v1.Frame;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a tunnel. The methods of {@link Tunnel} take the lock of its {@link Tunnels}; the callers of the others
 * hold it.
 *
 * <p>Invariant: messages go to a second node only if the first has refused them, or has got none.
 */
final class TunnelEnd implements Tunnel {
    private static final Logger LOG = LoggerFactory.getLogger(TunnelEnd.class);

    private final long id;
    private final DeferringLock lock;

    private final TunnelInbox inbox;
    private final TunnelOutbox outbox = new TunnelOutbox();

    /** Finds the other end; empty for an end that was accepted. */
    private final Optional<TunnelSearch> search;

    private @Nullable Session session;
    private @Nullable Listener listener;

    /** The frame that precedes all others in the present session, until it is sent. */
    private @Nullable Frame opening;

    /** The last frame to send. Once it is set, this end takes no further message. */
    private @Nullable Frame ending;

    /** The last call of the listener, once it is known. */
    private @Nullable Consumer<Listener> outcome;

    private boolean isReading = true;
    private boolean awaitsReady;
    private boolean isDelivering;

    /** Whether the listener is not called again. */
    private boolean isMute;

    /** The call of the listener that the delivering thread makes next. */
    private Runnable event = () -> {};

    TunnelEnd(long id, DeferringLock lock, TunnelInbox inbox, Optional<TunnelSearch> search) {
        this.id = id;
        this.lock = lock;
        this.inbox = inbox;
        this.search = search;
        if (search.isEmpty()) {
            outbox.confirm();
        }
    }

    long id() {
        return id;
    }

    @Override
    public void start(Listener receiver) {
        lock.run(() -> {
            listener = receiver;
            search.ifPresent(each -> each.resume(this));
            deliverSoon();
        });
    }

    @Override
    public void send(Bytes message) {
        lock.run(() -> {
            if (isOpen()) {
                outbox.add(id, message);
                wake();
            }
        });
    }

    boolean isOpen() {
        return ending == null && outcome == null;
    }

    @Override
    public boolean isReady() {
        return lock.test(() -> {
            awaitsReady |= !outbox.isReady();
            return outbox.isReady();
        });
    }

    @Override
    public void setReading(boolean reads) {
        lock.run(() -> {
            isReading = reads;
            deliverSoon();
        });
    }

    @Override
    public void close() {
        lock.run(() -> end(frame().setClose(true)));
    }

    /** Ends an accepted tunnel that was never started, so that its opener tries another node. */
    void refuse(String why) {
        end(frame().setRefusal(why));
    }

    private void end(Frame.Builder last) {
        isMute = true;
        inbox.discard();
        if (isOpen()) {
            ending = last.build();
            wake();
        }
    }

    private Frame.Builder frame() {
        return Frame.newBuilder().setTunnel(id);
    }

    private void wake() {
        if (session != null) {
            session.wake(this);
        }
    }

    void join(Session carrier) {
        session = carrier;
        carrier.add(this);
        if (search.isPresent()) {
            opening = search.get().opening().setTunnel(id).build();
            wake();
        }
    }

    private void leave() {
        if (session != null) {
            session.remove(this);
            session = null;
        }
    }

    /** Takes the next frame that this end can send. */
    Optional<Frame> nextFrame() {
        Frame first = opening;
        if (first != null) {
            opening = null;
            return Optional.of(first);
        }
        if (ending != null && outbox.isEmpty()) {
            leave();
            return Optional.of(ending);
        }
        if (inbox.owesCredit()) {
            return Optional.of(frame().setCredit(inbox.takeCredit()).build());
        }
        Optional<Frame> piece = outbox.take();
        if (awaitsReady && outbox.isReady()) {
            deliverSoon();
        }
        return piece;
    }

    void receive(Frame frame) {
        if (frame.hasRefusal() && !outbox.isConfirmed()) {
            outbox.rewind();
            onLost(frame.getRefusal());
            return;
        }
        outbox.confirm();
        switch (frame.getBodyCase()) {
            case PIECE, LAST_PIECE -> onPiece(frame);
            case CREDIT -> {
                outbox.grant(frame.getCredit());
                wake();
            }
            case CLOSE -> {
                leave();
                finish(outcome == null ? Listener::onClose : outcome);
            }
            case ABORT -> onLost(frame.getAbort());
            case OPEN, REFUSAL, BODY_NOT_SET ->
                abort(KvErrorCode.INTERNAL, "the other node has sent an unexpected frame");
        }
    }

    private void onPiece(Frame piece) {
        inbox.add(piece);
        if (!isOpen()) {
            // The other end may wait for credit before it reads what this one still has to send.
            inbox.discard();
            wake();
        } else if (!isReading && inbox.isOverLimit()) {
            abort(KvErrorCode.OVERLOADED, "too many relayed messages wait to be read");
        } else {
            deliverSoon();
        }
    }

    /** Ends the tunnel's time in its session. */
    void onLost(String why) {
        leave();
        if (isOpen() && outbox.isUnused() && search.isPresent()) {
            search.get().onRefusal(why);
            search.get().resume(this);
        } else {
            fail(KvErrorCode.UNAVAILABLE, why);
        }
    }

    /** Breaks the tunnel off if its opener no longer waits, and else continues a paused search. */
    void tick() {
        if (search.isEmpty() || !isOpen()) {
            return;
        }
        if (search.get().isAbandoned()) {
            abort(KvErrorCode.TIMEOUT, "the replica of the namespace has not answered in time");
        } else if (session == null) {
            search.get().resume(this);
        }
    }

    /** Fails this end, and tells the other. */
    void abort(String code, String why) {
        fail(code, why);
        ending = frame().setAbort(why).build();
        wake();
    }

    private void fail(String code, String why) {
        KvFailure failure = KvFailure.answer(code, why, !outbox.isUnused());
        inbox.discard();
        finish(receiver -> receiver.onFailure(failure));
    }

    private void finish(Consumer<Listener> last) {
        outbox.clear();
        awaitsReady = false;
        outcome = last;
        deliverSoon();
    }

    private void deliverSoon() {
        if (!isDelivering && !isMute && listener != null) {
            isDelivering = true;
            lock.defer(this::deliver);
        }
    }

    private void deliver() {
        while (lock.test(this::findEvent)) {
            try {
                event.run();
            } catch (RuntimeException e) {
                LOG.error("a relayed client could not be served", e);
                lock.run(() -> abort(KvErrorCode.INTERNAL, "a relayed message could not be handled"));
            }
        }
    }

    private boolean findEvent() {
        Optional<Runnable> next = isMute || listener == null ? Optional.empty() : nextEvent(listener);
        event = next.orElse(() -> {});
        isDelivering = next.isPresent();
        return isDelivering;
    }

    private Optional<Runnable> nextEvent(Listener receiver) {
        if (awaitsReady && outbox.isReady()) {
            awaitsReady = false;
            return Optional.of(receiver::onReady);
        }
        Optional<ByteString> message = isReading ? inbox.take() : Optional.empty();
        if (inbox.owesCredit()) {
            wake();
        }
        if (message.isPresent()) {
            return Optional.of(() -> receiver.onMessage(Bytes.wrap(message.get().toByteArray())));
        }
        Consumer<Listener> last = outcome;
        if (last == null || !inbox.isEmpty()) {
            return Optional.empty();
        }
        isMute = true;
        return Optional.of(() -> last.accept(receiver));
    }
}
