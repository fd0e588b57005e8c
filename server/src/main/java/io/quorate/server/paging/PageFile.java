package io.quorate.server.paging;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The evicted pages. The file has no name while it is in use, so it never outlasts the process. It is no channel, which
 * the interrupt of one reader would close for all. Not thread-safe.
 */
final class PageFile {
    private static final Logger LOG = LoggerFactory.getLogger(PageFile.class);

    private final Path path;
    private final BitSet slots = new BitSet();
    private @Nullable RandomAccessFile file;

    PageFile(Path path) {
        this.path = path;
    }

    void write(Page page, Bytes contents) throws IOException {
        if (page.slot == Page.NO_SLOT) {
            page.slot = slots.nextClearBit(0);
            slots.set(page.slot);
        }
        seek(page).write(contents.toByteArray());
        page.checksum = checksum(contents);
    }

    Bytes read(Page page) {
        byte[] contents = new byte[Page.BYTES];
        try {
            seek(page).readFully(contents);
            if (checksum(Bytes.wrap(contents)) != page.checksum) {
                throw new IOException("the checksum of a page is wrong");
            }
            return Bytes.wrap(contents);
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed(
                            path + " cannot be read: " + e + "; check the disk, and restart the node"),
                    e);
        }
    }

    private RandomAccessFile seek(Page page) throws IOException {
        if (file == null) {
            file = new RandomAccessFile(path.toFile(), "rw");
            Files.delete(path);
        }
        file.seek((long) page.slot * Page.BYTES);
        return file;
    }

    private static int checksum(Bytes contents) {
        CRC32C crc = new CRC32C();
        contents.update(crc);
        return (int) crc.getValue();
    }

    /** Frees the page's slot, if it has one. The file ends with its last page. */
    void remove(Page page) {
        int slot = page.slot;
        if (slot != Page.NO_SLOT) {
            page.slot = Page.NO_SLOT;
            slots.clear(slot);
            if (file != null && slot >= slots.length()) {
                shrink(file);
            }
        }
    }

    private void shrink(RandomAccessFile open) {
        try {
            if (slots.isEmpty()) {
                file = null;
                open.close();
            } else {
                open.setLength((long) slots.length() * Page.BYTES);
            }
        } catch (IOException e) {
            LOG.debug("{} keeps its size", path, e);
        }
    }
}
