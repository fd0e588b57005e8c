package io.quorate.kv.rocksdb;

import com.google.common.reflect.ClassPath;
import io.quorate.api.Bytes;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvView;
import io.quorate.kv.RangeQuery;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** A process that uses a store while all its file descriptors are taken. */
final class WithoutDescriptors {

    private static final int KEYS = 200;

    private final List<FileChannel> taken = new ArrayList<>();
    private final Path anyFile;

    private WithoutDescriptors(Path directory) {
        this.anyFile = directory.resolve("db-1/CURRENT");
    }

    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        WithoutDescriptors process = new WithoutDescriptors(directory);
        loadClasses();
        try (RocksKvStore store = Stores.open(directory, false, Map.of("open_files_max", "20"))) {
            fillWithManyTables(store);
            // The two runs read different keys, since the cache of rows would answer the second.
            AtomicInteger runs = new AtomicInteger();
            process.count("get", () -> countEveryOtherKey(store, runs.getAndIncrement()));
            RangeQuery all = new RangeQuery(Stores.MAIN, Bytes.EMPTY, Optional.empty(), 1_000, false, false);
            process.count("range", () -> store.range(all).entries().size());
            process.count("cursor", () -> store.read(WithoutDescriptors::scan));
            process.write(store);
        }
    }

    /** A class cannot be loaded without a descriptor. */
    private static void loadClasses() throws IOException, ClassNotFoundException {
        for (ClassPath.ClassInfo type :
                ClassPath.from(RocksKvStore.class.getClassLoader()).getAllClasses()) {
            if (type.getPackageName().matches("io\\.quorate\\.(api|api\\.support|kv|kv\\.rocksdb|kv\\.state)")) {
                Class.forName(type.getName(), false, RocksKvStore.class.getClassLoader());
            }
        }
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k%03d".formatted(number));
    }

    private static void fillWithManyTables(RocksKvStore store) throws IOException {
        try (TableWriter table = new TableWriter(store.database().directory(), store.tuning())) {
            for (int i = 0; i < KEYS; i++) {
                table.put(key(i), Bytes.utf8("v"));
                if (i % 4 == 3) {
                    store.database().ingest(store.handle(Stores.MAIN), List.of(table.finish()));
                }
            }
        }
    }

    private static int countEveryOtherKey(RocksKvStore store, int first) {
        return (int) IntStream.iterate(first, i -> i < KEYS, i -> i + 2)
                .filter(i -> store.get(Stores.MAIN, key(i)).isPresent())
                .count();
    }

    private static int scan(KvView view) {
        KvCursor cursor = view.cursor(Stores.MAIN);
        int count = 0;
        for (cursor.seek(Bytes.EMPTY); cursor.isValid() && cursor.key().equals(key(count)); cursor.next()) {
            count++;
        }
        return count;
    }

    /** Runs a read without descriptors until it waits, and then lets it finish. */
    private void count(String name, Callable<Integer> read) throws Exception {
        read.call();
        FutureTask<Integer> task = new FutureTask<>(read);
        Thread reader = new Thread(task);
        takeAll();
        reader.start();
        while (reader.getState() != Thread.State.TIMED_WAITING && !task.isDone()) {
            Thread.sleep(1);
        }
        boolean waited = !task.isDone();
        release();
        System.out.println(name + ": " + task.get() + (waited ? "" : " without waiting"));
    }

    private void write(RocksKvStore store) throws IOException {
        Stores.apply(store, Stores.put(Stores.MAIN, "first", "v"));
        takeAll();
        try {
            store.makeDurable(store.appliedPosition(), null);
        } catch (StoreFullException e) {
            Stores.apply(store, Stores.put(Stores.MAIN, "second", "v"));
        }
        release();
        System.out.println(
                "written: " + Stores.get(store, Stores.MAIN, "second").orElse(""));
        System.out.println(
                "needs reopening: " + store.resumeWrites().orElseThrow().needsReopening());
    }

    private void takeAll() {
        try {
            while (true) {
                taken.add(FileChannel.open(anyFile));
            }
        } catch (IOException noneLeft) {
            // That was the aim.
        }
    }

    private void release() throws IOException {
        for (FileChannel file : taken) {
            file.close();
        }
        taken.clear();
    }
}
