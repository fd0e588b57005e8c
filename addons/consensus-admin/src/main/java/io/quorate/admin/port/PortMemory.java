package io.quorate.admin.port;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.quorate.api.ConsensusError;
import io.quorate.support.session.CallerFailure;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds what the connections of a client port hold: requests that arrive or run, and replies that are not yet read.
 * Above the limit, a connection with more than its equal part is refused further calls. Above twice the limit, the one
 * that holds the most is closed. Its requests go on, so at three times the limit all calls are refused. Thread-safe.
 */
final class PortMemory extends ServerTransportFilter {

    /** What an open gRPC stream takes, with its headers. */
    private static final int STREAM_BYTES = 4 << 10;

    private static final long ARRIVING_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final Attributes.Key<Account> ACCOUNT = Attributes.Key.create("quorate-memory");

    /** The memory of one connection. */
    private static final class Account {
        final Attributes connection;
        long bytes;
        boolean hasLeft;

        /** Event loop only. */
        Runnable onArriving = () -> {};

        Account(Attributes connection) {
            this.connection = connection;
        }
    }

    private final long bytesMax;
    private final Consumer<Attributes> evict;

    // The following fields, and those of accounts and holds, are guarded by this.
    private final Set<Account> open = new HashSet<>();
    private long bytes;

    /** The part of {@link #bytes} that belongs to the {@link #open} connections. */
    private long openBytes;

    /** @param evict closes a connection soon. It is called with this lock, on any thread */
    PortMemory(long bytesMax, Consumer<Attributes> evict) {
        this.bytesMax = bytesMax;
        this.evict = evict;
    }

    @Override
    public synchronized Attributes transportReady(Attributes connection) {
        Account account = new Account(connection);
        open.add(account);
        return connection.toBuilder().set(ACCOUNT, account).build();
    }

    @Override
    public synchronized void transportTerminated(@Nullable Attributes connection) {
        Account account = connection == null ? null : connection.get(ACCOUNT);
        if (account != null) {
            leave(account);
        }
    }

    private void leave(Account account) {
        if (open.remove(account)) {
            account.hasLeft = true;
            openBytes -= account.bytes;
        }
    }

    /** Begins to count some of a connection's memory. */
    Hold hold(Attributes connection) {
        return new Hold(Objects.requireNonNull(connection.get(ACCOUNT)));
    }

    /** Sets what runs, a few times a second, while a request on a connection is slow to arrive. */
    void whileArriving(Attributes connection, Runnable listener) {
        Objects.requireNonNull(connection.get(ACCOUNT)).onArriving = listener;
    }

    CallerFailure overloaded() {
        return CallerFailure.of(
                new ConsensusError.Overloaded("the memory of the client port (buffered_bytes_max)", bytesMax));
    }

    private void change(Account account, long added) {
        account.bytes += added;
        bytes += added;
        openBytes += account.hasLeft ? 0 : added;
        if (added > 0 && openBytes > 2 * bytesMax) {
            open.stream().max(Comparator.comparingLong(each -> each.bytes)).ifPresent(this::evict);
        }
    }

    private void evict(Account largest) {
        leave(largest);
        evict.accept(largest.connection);
    }

    /** Memory of a connection that can be released at once. After that, it counts nothing more. */
    final class Hold {
        private final Account account;
        private long held;
        private boolean isClosed;

        private Hold(Account account) {
            this.account = account;
        }

        /** Counts memory that is taken anyway, or with a negative number releases it. */
        void add(long added) {
            synchronized (PortMemory.this) {
                if (!isClosed) {
                    held += added;
                    change(account, added);
                }
            }
        }

        /** Counts memory, unless the connection must be refused it. */
        boolean tryAdd(long added) {
            synchronized (PortMemory.this) {
                boolean fits = !account.hasLeft
                        && bytes + added <= 3 * bytesMax
                        && (bytes + added <= bytesMax || (account.bytes + added) * open.size() <= bytesMax);
                if (fits) {
                    add(added);
                }
                return fits;
            }
        }

        void close() {
            synchronized (PortMemory.this) {
                add(-held);
                isClosed = true;
            }
        }
    }

    /** Counts each stream, and the message that is arriving on it. */
    ServerStreamTracer.Factory arrivals() {
        return new ServerStreamTracer.Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new Arrival();
            }
        };
    }

    /** Event loop only. */
    private final class Arrival extends ServerStreamTracer {
        private @Nullable Hold hold;
        private long messageBytes;

        /** When the message began to arrive, or that was last reported. */
        private long reportedNanos;

        @Override
        public void serverCallStarted(ServerCallInfo<?, ?> call) {
            hold = hold(call.getAttributes());
            hold.add(STREAM_BYTES);
        }

        @Override
        public void inboundWireSize(long added) {
            long now = System.nanoTime();
            if (messageBytes == 0) {
                reportedNanos = now;
            } else if (hold != null && now - reportedNanos >= ARRIVING_NANOS) {
                reportedNanos = now;
                hold.account.onArriving.run();
            }
            count(added);
        }

        private void count(long added) {
            messageBytes += added;
            if (hold != null) {
                hold.add(added);
            }
        }

        @Override
        public void inboundMessageRead(int number, long wireBytes, long plainBytes) {
            count(-messageBytes);
        }

        @Override
        public void streamClosed(Status status) {
            if (hold != null) {
                hold.close();
            }
        }
    }
}
