package io.quorate.api;

import java.io.DataInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A snapshot's stream, which notes whether {@code load} reads its last bytes as fields, or through a wrapper. Only the
 * stack of that read can tell.
 */
final class WatchedStream extends FilterInputStream {

    private static final Set<Class<?>> TRANSPARENT =
            Set.of(WatchedStream.class, InputStream.class, FilterInputStream.class, DataInputStream.class);

    private final int unread;
    private boolean isWrapped;

    /** @param unread how many bytes {@code load} leaves */
    WatchedStream(InputStream in, int unread) {
        super(in);
        this.unread = unread;
    }

    boolean isWrapped() {
        return isWrapped;
    }

    @Override
    public int read() throws IOException {
        return watched(in.read());
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return watched(in.read(target, offset, length));
    }

    private int watched(int result) throws IOException {
        if (!isWrapped && in.available() == unread) {
            List<StackFrame> stack = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                    .walk(Stream::toList);
            isWrapped = stack.stream().anyMatch(WatchedStream::isOfWrapper) || fillsBuffer(stack);
        }
        return result;
    }

    private static boolean isOfWrapper(StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        return (InputStream.class.isAssignableFrom(type) || Reader.class.isAssignableFrom(type))
                && !TRANSPARENT.contains(type);
    }

    /** Wrappers that are no streams, such as Okio's, ask for as many bytes as there are. */
    private static boolean fillsBuffer(List<StackFrame> stack) {
        StackFrame called = stack.stream()
                .takeWhile(frame -> TRANSPARENT.contains(frame.getDeclaringClass()))
                .reduce((inner, outer) -> outer)
                .orElseThrow();
        return called.getDeclaringClass() == DataInputStream.class
                && called.getMethodName().equals("read");
    }
}
