package io.quorate.testing.threads;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rules: each thread of the product is in the table; one that must not block makes no blocking call; and it takes
 * no lock whose holder may block, or wait for a lock whose holder may.
 *
 * <p>Locks are judged by their names, over all that the JVM has run. So the two threads need never meet for a violation
 * to be found.
 */
final class ThreadRules {

    /** In the graph of waits, what stands for all threads that must not block. */
    private static final String PROMPT = "prompt";

    /** In the graph of waits, the prefix of a blocking call. */
    private static final String BLOCKING = "blocking in ";

    /** Threads that the JDK has named belong to tests. */
    private static final Pattern UNNAMED =
            Pattern.compile("main|Thread-.*|pool-.*|ForkJoinPool.*|HttpClient-.*|junit-.*");

    private static final int FRAMES_MAX = 14;

    private final ThreadTable table;
    private final ThreadLocal<ThreadState> states = ThreadLocal.withInitial(this::stateOfThisThread);

    /** For each waiter, what it has waited for, with the stack of the first time. */
    private final Map<String, Map<String, String>> waits = new ConcurrentHashMap<>();

    /** The name of each site in that graph, which is too costly to build for each call. */
    private final Map<String, String> blockingAt = new ConcurrentHashMap<>();

    private final Map<String, String> violations = new ConcurrentHashMap<>();
    private final Set<String> reported = new HashSet<>();

    private static final class ThreadState {
        final Optional<ThreadTable.Row> row;
        final List<HeldLock> locks = new ArrayList<>();
        int loops;

        ThreadState(Optional<ThreadTable.Row> row) {
            this.row = row;
        }

        /** Any thread of the product may run an idle loop, and must not block meanwhile. */
        boolean mustNotBlock() {
            return row.isPresent() && (!row.get().mayBlock() || loops > 0);
        }

        List<HeldLock> held() {
            locks.removeIf(HeldLock::isReleased);
            return locks;
        }
    }

    ThreadRules(ThreadTable table) {
        this.table = table;
    }

    private ThreadState stateOfThisThread() {
        String name = Thread.currentThread().getName();
        Optional<ThreadTable.Row> row = table.rowOf(name);
        if (row.isEmpty() && !UNNAMED.matcher(name).matches() && !runsTestCode()) {
            violations.putIfAbsent(
                    name.replaceAll("[0-9]+", "N"), "A thread is missing from the table. " + stack("runs"));
        }
        return new ThreadState(row);
    }

    private static boolean runsTestCode() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.anyMatch(frame -> ProbeInserter.isTestCode(frame.getDeclaringClass())));
    }

    void runsLoop(int change) {
        ThreadState state = states.get();
        state.locks.removeIf(HeldLock::isReleased);
        state.loops += change;
    }

    void blocks(String site, boolean releasesLastLock) {
        ThreadState state = states.get();
        if (state.mustNotBlock() && !violations.containsKey(site) && !isExcused()) {
            violations.putIfAbsent(site, "A thread blocks that must not. " + stack("calls " + site));
        }
        List<HeldLock> held = state.held();
        for (int i = 0; i < held.size() - (releasesLastLock ? 1 : 0); i++) {
            addWait(held.get(i).hold(), blockingAt.computeIfAbsent(site, BLOCKING::concat), site);
        }
    }

    // The identity of a lock matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    void takes(HeldLock lock, boolean waitsForIt) {
        ThreadState state = states.get();
        List<HeldLock> held = state.held();
        boolean isHeld = false;
        for (HeldLock each : held) {
            isHeld |= each.lock() == lock.lock();
        }
        if (waitsForIt && !isHeld && (state.mustNotBlock() || !held.isEmpty())) {
            for (String conflict : lock.conflicts()) {
                if (state.mustNotBlock()) {
                    addWait(PROMPT, conflict, conflict);
                }
                for (HeldLock each : held) {
                    addWait(each.hold(), conflict, conflict);
                }
            }
        }
        if (!isHeld || !lock.knowsOwner()) {
            held.add(lock);
        }
    }

    // The identity of a lock matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    void releases(Object lock) {
        List<HeldLock> locks = states.get().locks;
        for (int i = locks.size() - 1; i >= 0; i--) {
            if (locks.get(i).lock() == lock && !locks.get(i).knowsOwner()) {
                locks.remove(i);
                return;
            }
        }
    }

    private void addWait(String waiter, String awaited, String what) {
        if (!waits.getOrDefault(waiter, Map.of()).containsKey(awaited) && !isExcused()) {
            waits.computeIfAbsent(waiter, absent -> new ConcurrentHashMap<>())
                    .putIfAbsent(
                            awaited,
                            stack((waiter.equals(PROMPT) ? "" : "holds " + waiter + ", and ") + "waits for " + what));
        }
    }

    private boolean isExcused() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(table::excuses));
    }

    private static String stack(String what) {
        String frames = StackWalker.getInstance()
                .walk(all -> all.filter(frame -> frame.getClassName().startsWith("io.quorate.")
                                && !frame.getClassName().startsWith("io.quorate.testing."))
                        .limit(FRAMES_MAX)
                        .map(frame -> "\tat " + frame + "\n")
                        .collect(Collectors.joining()));
        return Thread.currentThread().getName() + " " + what + "\n" + frames;
    }

    synchronized List<String> takeViolations() {
        Map<String, String> paths = new HashMap<>(Map.of(PROMPT, ""));
        Deque<String> waiters = new ArrayDeque<>(List.of(PROMPT));
        while (!waiters.isEmpty()) {
            String waiter = waiters.remove();
            waits.getOrDefault(waiter, Map.of()).forEach((awaited, stack) -> {
                String path = paths.get(waiter) + stack;
                if (awaited.startsWith(BLOCKING)) {
                    violations.putIfAbsent(
                            waiter + awaited, "A thread that must not block takes a lock whose holder blocks. " + path);
                } else if (paths.putIfAbsent(awaited, path) == null) {
                    waiters.add(awaited);
                }
            });
        }
        return violations.entrySet().stream()
                .filter(each -> reported.add(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
