package io.quorate.kv.resp.migrate;

import io.quorate.kv.protocol.Backoff;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.time.Duration;
import javax.net.ssl.SSLException;

/**
 * The connection to the server that is copied. If the server closes it, such as after an idle timeout, the link
 * connects again and repeats the exchange, but only with the same, current server.
 */
final class SourceLink implements Closeable {
    private static final int ATTEMPTS_MAX = 6;
    private static final Backoff PAUSES = Backoff.exponential(Duration.ofMillis(50), Duration.ofSeconds(1));

    /** Requests and the reading of all their replies. It may run several times. */
    interface Exchange<T> {
        T with(Source source) throws IOException;
    }

    /** The server answers, but a copy of it would be wrong. */
    static final class Unfit extends IOException {
        private static final long serialVersionUID = 1L;

        Unfit(String problem) {
            super(problem);
        }
    }

    private final SourceAddress address;
    private final boolean allowsStale;
    private final SourceState first;
    private Source source;
    private int database;

    /** Connects, and throws {@link Unfit} unless the server is current. */
    SourceLink(SourceAddress address, boolean allowsStale) throws IOException {
        this.address = address;
        this.allowsStale = allowsStale;
        this.source = Source.open(address);
        try {
            this.first = SourceState.of(source);
            prepare(first);
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    private void prepare(SourceState state) throws IOException {
        requireFit(state);
        if (state.isShard()) {
            // A replica of a Redis Cluster serves reads only after READONLY.
            source.call("READONLY");
        }
        if (database != 0) {
            source.require("SELECT", database);
        }
    }

    private void requireFit(SourceState state) throws Unfit {
        if (!state.continues(first)) {
            throw new Unfit("it has restarted, or was replaced, since the copy began");
        }
        if (state.whyIncomplete().isPresent()) {
            throw new Unfit(state.whyIncomplete().get());
        }
        if (state.whyStale().isPresent() && !allowsStale) {
            throw new Unfit(state.whyStale().get() + ": copy the master, or add " + RespMigrationProvider.ALLOW_STALE);
        }
    }

    /** The state at the first connection. */
    SourceState first() {
        return first;
    }

    /** The present state. Throws {@link Unfit} unless it is the same server, and still current. */
    SourceState check() throws IOException {
        SourceState state = ask(SourceState::of);
        requireFit(state);
        return state;
    }

    /** Sends no SELECT for the database of a new connection, since some servers lack that command. */
    void select(int number) throws IOException {
        if (number != database) {
            ask(open -> open.require("SELECT", number));
            database = number;
        }
    }

    <T> T ask(Exchange<T> exchange) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                if (attempt > 1) {
                    reconnect();
                }
                return exchange.with(source);
            } catch (EOFException | SocketException | SSLException closed) {
                if (attempt == ATTEMPTS_MAX || !first.isIdentifiable()) {
                    throw new IOException(
                            closed.getMessage()
                                    + "; if the source still runs, check its idle timeout and its limits of output buffers",
                            closed);
                }
                pause(attempt);
            }
        }
    }

    private void reconnect() throws IOException {
        source.close();
        source = Source.open(address);
        prepare(SourceState.of(source));
    }

    private static void pause(int attempt) throws InterruptedIOException {
        try {
            Thread.sleep(PAUSES.delayMillis(attempt));
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
