package io.quorate.runtime.storage.wal;

import java.io.IOException;

/** A step of the log's background work, which creates or removes files. */
interface FileTask {
    void run() throws IOException;
}
