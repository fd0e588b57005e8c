package io.quorate.backup.restore;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads objects in order, a few ahead, since each request to a store takes a while. */
final class Prefetch<N, T> implements AutoCloseable {
    private static final int THREADS = 4;

    interface Reader<N, T> {
        T read(N name) throws IOException;
    }

    private final Iterator<N> names;
    private final Reader<N, T> reader;
    private final Deque<Future<T>> ahead = new ArrayDeque<>();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, task -> new Thread(task, "backup-fetch"));

    Prefetch(List<N> names, Reader<N, T> reader) {
        this.names = names.iterator();
        this.reader = reader;
    }

    /** The next object. After a failure, the one after it can still be read. */
    T next() throws IOException {
        while (ahead.size() < THREADS && names.hasNext()) {
            N name = names.next();
            ahead.add(threads.submit(() -> reader.read(name)));
        }
        try {
            return ahead.remove().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the download was interrupted");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
