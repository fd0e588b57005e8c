package io.quorate.backup.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** The body of a response, as a stream for one reader. The JDK's own stream has no timeout. */
final class ResponseBody extends InputStream implements Flow.Subscriber<List<ByteBuffer>> {
    private final Deadline deadline;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    /** A link in the chain of what has arrived. The last one has no next. */
    private record Part(List<ByteBuffer> buffers, @Nullable CompletableFuture<Part> next) {}

    /** The link that the HTTP client completes next. */
    private volatile CompletableFuture<Part> arriving = new CompletableFuture<>();

    private final Queue<ByteBuffer> unread = new ArrayDeque<>();
    private @Nullable CompletableFuture<Part> awaited = arriving;

    ResponseBody(Deadline deadline) {
        this.deadline = deadline;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription.complete(given);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        CompletableFuture<Part> arrived = arriving;
        arriving = new CompletableFuture<>();
        arrived.complete(new Part(buffers, arriving));
    }

    @Override
    public void onError(Throwable failure) {
        arriving.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        arriving.complete(new Part(List.of(), null));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (unread.isEmpty()) {
            if (awaited == null) {
                return -1;
            }
            deadline.await(subscription).request(1);
            Part part = deadline.await(awaited);
            part.buffers().stream().filter(ByteBuffer::hasRemaining).forEach(unread::add);
            awaited = part.next();
        }
        ByteBuffer first = unread.element();
        int count = Math.min(length, first.remaining());
        first.get(into, offset, count);
        if (!first.hasRemaining()) {
            unread.remove();
        }
        deadline.moved(count);
        return count;
    }

    /** Closes the connection, unless the whole body has arrived. */
    @Override
    public void close() {
        if (!arriving.isDone()) {
            subscription.thenAccept(Flow.Subscription::cancel);
        }
    }
}
