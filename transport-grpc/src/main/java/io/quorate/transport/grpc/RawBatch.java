package io.quorate.transport.grpc;

/** A batch as it arrived, not decoded yet. */
final class RawBatch {

    private final byte[] bytes;
    private final String problem;

    private RawBatch(byte[] bytes, String problem) {
        this.bytes = bytes;
        this.problem = problem;
    }

    /** Takes ownership of {@code bytes}, without a copy. */
    static RawBatch of(byte[] bytes) {
        return new RawBatch(bytes, "");
    }

    static RawBatch unreadable(String problem) {
        return new RawBatch(new byte[0], problem);
    }

    /** The encoded batch. The caller may keep the array. */
    byte[] bytes() {
        return bytes;
    }

    /** Why gRPC could not read or decompress the message; empty if it could. */
    String problem() {
        return problem;
    }
}
