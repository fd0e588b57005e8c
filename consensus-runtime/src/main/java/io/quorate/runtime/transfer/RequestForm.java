package io.quorate.runtime.transfer;

/**
 * Finds out which {@link ChunkRange}s a peer serves, and how large its answers are. Releases up to
 * 0.5.0 serve only plain ranges: they answer a sized one without bytes, or not at all.
 */
final class RequestForm {

    /** More than a peer's chunk has, so that one request is open until that size is known. */
    private static final int UNKNOWN_BYTES = 2 << 20;

    private enum Form {
        UNCONFIRMED,
        SIZED,
        PLAIN
    }

    private final boolean isPlainFixed;
    private Form form = Form.UNCONFIRMED;
    private int sizedBytesMax = ChunkRange.BYTES_MAX;
    private int plainBytes;

    /**
     * @param plainBytes what the protocol returns for a plain range; 0 for one chunk of any size
     */
    RequestForm(int plainBytes) {
        this.isPlainFixed = plainBytes > 0;
        this.plainBytes = isPlainFixed ? plainBytes : UNKNOWN_BYTES;
    }

    /** Whether the peer has served a sized range. */
    boolean isSized() {
        return form == Form.SIZED;
    }

    /** What the next request will return, if the window wants this many bytes. */
    int bytesFor(int wanted) {
        return form == Form.PLAIN ? plainBytes : Math.min(wanted, sizedBytesMax);
    }

    ChunkRange range(long offset, int bytes) {
        return new ChunkRange(offset, form == Form.PLAIN ? 0 : bytes);
    }

    /** Whether the peer is known to serve ranges like this one. */
    boolean serves(ChunkRange range) {
        return range.isSized() ? form == Form.SIZED : form == Form.PLAIN;
    }

    /** Uses plain ranges until a sized one is served, and returns whether that is a change. */
    boolean fallBack() {
        boolean changes = form == Form.UNCONFIRMED;
        form = changes ? Form.PLAIN : form;
        return changes;
    }

    /** Learns from a chunk, and returns whether the open requests were made on a wrong guess. */
    boolean onChunk(ChunkRange range, int bytes, boolean isLast) {
        if (!range.isSized()) {
            boolean differs = !isPlainFixed && !isLast && bytes != plainBytes;
            plainBytes = differs ? bytes : plainBytes;
            return differs && form == Form.PLAIN;
        }
        boolean wasPlain = form == Form.PLAIN;
        form = Form.SIZED;
        boolean isSmaller = !isLast && bytes < Math.min(range.bytes(), sizedBytesMax);
        sizedBytesMax = isSmaller ? bytes : sizedBytesMax;
        return wasPlain || isSmaller;
    }
}
