package io.quorate.runtime.feed;

import io.quorate.runtime.platform.Disk;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Where a feed keeps its files.
 *
 * @param disk is called off the threads that commands wait for, and only if there is a feed
 * @param space is shared by the feeds of a node
 * @param owners the IDs of the storage with each name of its history, the present one first; none while that is
 *     unknown. Files of other owners are deleted
 */
public record FeedFolder(Opener disk, FeedSpace space, Supplier<List<String>> owners, LongSupplier wallMillis) {

    /** Creates the folder if it is absent. */
    public interface Opener {
        Disk open() throws IOException;
    }
}
