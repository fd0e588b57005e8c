package io.quorate.kv.state;

/** What the readers of old versions of one state have read from its history, and share. */
record HistoryIndex(WrittenKeys keys, PackedImages images) {

    /** An empty index. */
    HistoryIndex() {
        this(new WrittenKeys(), new PackedImages());
    }
}
