package io.quorate.testkit.sim;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.util.List;

/**
 * A second directory on a simulated disk, which shares the disk's faults. The names of its files contain a marker that
 * distinguishes them from the storage's files.
 */
record DiskFolder(Disk disk) implements Disk {
    private static final String MARK = "@";

    /** Whether the file with this name on the underlying disk belongs to the folder. */
    static boolean contains(String name) {
        return name.startsWith(MARK);
    }

    private static String marked(String name) {
        return MARK + name + MARK;
    }

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        return disk.open(marked(name), create);
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list().stream()
                .filter(DiskFolder::contains)
                .map(name -> name.substring(1, name.length() - 1))
                .sorted()
                .toList();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(marked(from), marked(to));
    }

    @Override
    public void remove(String name) throws IOException {
        disk.remove(marked(name));
    }

    @Override
    public void sync() throws IOException {
        disk.sync();
    }

    @Override
    public String description() {
        return "folder on the " + disk.description();
    }
}
