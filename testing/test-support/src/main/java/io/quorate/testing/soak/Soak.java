package io.quorate.testing.soak;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Spends a time on fresh worlds and fuzz inputs, in the modules that {@code ./verify} has built. */
public final class Soak {

    /** The tag of a test that searches for as many seconds as {@link #FUZZ_SECONDS} says. */
    public static final String FUZZ_TAG = "fuzz";

    public static final String FUZZ_SECONDS = "quorate.fuzz.seconds";

    /** The property with a file that such a test tries instead, from the checkout's root. */
    public static final String FUZZ_INPUT = "quorate.fuzz.input";

    /** The key under which it reports the number of new inputs that it has tried. */
    public static final String FUZZ_TRIED = "tried";

    /** The key under which it reports each file with an input that breaks a rule. */
    public static final String FUZZ_FINDING = "finding";

    /** Above the seeds that tests name. */
    private static final long SEED_MIN = 1_000_000;

    private static final long SEED_MAX = 1_000_000_000_000L;

    private final Path root;
    private final Map<String, Path> modules;
    private final PrintStream out;
    private final LongSupplier nanoTime;
    private final Random random = new Random();

    Soak(Path root, PrintStream out, LongSupplier nanoTime) {
        this.root = root;
        this.modules = Checkout.modules(root);
        this.out = out;
        this.nanoTime = nanoTime;
    }

    /** Takes the seconds, and which tests to run, in the form of {@code -Dtest}. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Thread stop = new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly), "soak-stop");
        Runtime.getRuntime().addShutdownHook(stop);
        Soak soak = new Soak(Checkout.root(), System.out, System::nanoTime);
        System.exit(soak.run(Duration.ofSeconds(Long.parseLong(args[0])), args[1]) ? 0 : 1);
    }

    /** Returns whether something has run, and nothing has failed. */
    boolean run(Duration time, String tests) throws IOException, InterruptedException {
        List<Kind> kinds =
                findKinds().stream().filter(kind -> kind.isNamedIn(tests)).toList();
        if (kinds.isEmpty()) {
            out.println("The chosen modules and tests have no worlds and no fuzz targets.");
            return false;
        }
        Schedule schedule = new Schedule(kinds, random);
        Report report = new Report(root, out, kinds);
        long end = nanoTime.getAsLong() + time.toNanos();
        for (String module : schedule.modules()) {
            Duration turn = schedule.timeOf(module, until(end));
            out.printf("%s, for %d s%n", module, Math.max(0, turn.toSeconds()));
            long endOfTurn = nanoTime.getAsLong() + turn.toNanos();
            while (!until(endOfTurn).isNegative() && schedule.next(module).isPresent()) {
                useWorker(module, endOfTurn, schedule, report);
            }
            schedule.endTurnOf(module);
        }
        report.printSummary();
        return report.hasPassed();
    }

    /** Returns at the end of the turn, or once the JVM has died or hangs. */
    private void useWorker(String module, long end, Schedule schedule, Report report)
            throws IOException, InterruptedException {
        try (Worker worker = start(module)) {
            for (Optional<Kind> next = schedule.next(module);
                    next.isPresent() && !until(end).isNegative();
                    next = schedule.next(module)) {
                Kind kind = next.get();
                long seed = random.nextLong(SEED_MIN, SEED_MAX);
                long start = nanoTime.getAsLong();
                Outcome outcome;
                boolean isLost = false;
                try {
                    outcome = worker.run(kind, seed, schedule.searchTimeOf(kind, until(end)));
                } catch (IOException e) {
                    outcome = Outcome.failed(e.toString());
                    isLost = true;
                }
                schedule.charge(kind, Duration.ofNanos(nanoTime.getAsLong() - start));
                report.add(kind, seed, outcome);
                if (isLost) {
                    return;
                }
            }
        }
    }

    private List<Kind> findKinds() throws IOException, InterruptedException {
        List<Kind> kinds = new ArrayList<>();
        for (Map.Entry<String, Path> module : modules.entrySet()) {
            if (Files.exists(module.getValue().resolve(Worker.CLASS_PATH))
                    && usesThisPackage(module.getValue().resolve("src/test/java"))) {
                try (Worker worker = start(module.getKey())) {
                    kinds.addAll(worker.kinds(module.getKey()));
                } catch (IOException e) {
                    throw new IOException("cannot list the tests of " + module.getKey() + "; see verify.log", e);
                }
            }
        }
        return kinds;
    }

    private static boolean usesThisPackage(Path sources) throws IOException {
        if (!Files.isDirectory(sources)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                if (Files.readString(file).contains("\nimport " + Soak.class.getPackageName())) {
                    return true;
                }
            }
        }
        return false;
    }

    private Worker start(String module) throws IOException {
        return new Worker(modules.getOrDefault(module, root), root.resolve("verify.log"));
    }

    private Duration until(long end) {
        return Duration.ofNanos(end - nanoTime.getAsLong());
    }
}
