package io.quorate.backup.schedule;

import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A store in memory, with faults on demand. */
final class MemoryStore implements ObjectStore {
    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    volatile boolean isAway;
    boolean isFull;

    /** The objects that it refuses to delete. */
    Predicate<String> isLocked = name -> false;

    /** Whether a put fails although it has stored its object. */
    BooleanSupplier losesAnswer = () -> false;

    /** Runs before each change, as another node may. */
    Consumer<String> beforeChange = name -> {};

    long putBytes;

    @Override
    public void put(String name, byte[] content) throws IOException {
        beforeChange.accept(name);
        requirePresent();
        if (isFull) {
            throw new IOException("the store is full");
        }
        objects.put(name, content);
        putBytes += content.length;
        if (losesAnswer.getAsBoolean()) {
            throw new IOException("the answer is lost");
        }
    }

    @Override
    public byte[] get(String name, int bytesMax) throws IOException {
        requirePresent();
        return Optional.ofNullable(objects.get(name)).orElseThrow(() -> new NoSuchFileException(name));
    }

    @Override
    public void list(String folder, String after, Predicate<Entry> visitor) throws IOException {
        requirePresent();
        for (Map.Entry<String, byte[]> object : objects.tailMap(after, false).entrySet()) {
            if (object.getKey().startsWith(folder)
                    && !visitor.test(new Entry(object.getKey(), object.getValue().length))) {
                return;
            }
        }
    }

    @Override
    public List<String> folders(String folder) {
        return objects.keySet().stream()
                .filter(name -> name.startsWith(folder) && name.indexOf('/', folder.length()) > 0)
                .map(name -> name.substring(folder.length(), name.indexOf('/', folder.length())))
                .distinct()
                .toList();
    }

    @Override
    public void delete(List<String> names) throws IOException {
        beforeChange.accept(names.get(0));
        requirePresent();
        names.stream().filter(isLocked.negate()).forEach(objects::remove);
        if (names.stream().anyMatch(isLocked)) {
            throw new IOException("an object is locked");
        }
    }

    List<String> namesWith(String part) {
        return objects.keySet().stream().filter(name -> name.contains(part)).toList();
    }

    private void requirePresent() throws IOException {
        if (isAway) {
            throw new IOException("the store is away");
        }
    }

    @Override
    public void close() {}
}
