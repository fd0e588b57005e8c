package io.quorate.it;

import static io.quorate.it.Polling.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The threads that each of three replicas keeps, some time after its last command. */
@Tag("slow")
class IdleThreadsTest {

    private static final Pattern NODE = Pattern.compile("(?:raft-0|[a-z]+)-([123])(?:-.*)?");

    @TempDir
    Path folder;

    @Test
    void anIdleReplicaOnGrpcHasAtMostNineThreads() throws IOException {
        awaitAtMost(9, "grpc", name -> true);
    }

    /** The threads of Thrift's blocking sockets take the place of the two of gRPC. */
    @Test
    void anIdleReplicaOnThriftHasAtMostSevenThreadsBesideThoseOfItsSockets() throws IOException {
        awaitAtMost(7, "thrift", name -> !name.startsWith("thrift-"));
    }

    private void awaitAtMost(int threadsMax, String transport, Predicate<String> counts) throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", transport, builder -> builder)) {
            group.start(1, 2, 3);
            for (int id = 1; id <= 3; id++) {
                group.at(id).submit("a").toCompletableFuture().join();
            }
            try {
                await(() -> mostOfOneNode(startedSince(before), counts) <= threadsMax);
            } catch (AssertionError e) {
                throw new AssertionError("too many threads: " + startedSince(before), e);
            }
        }
    }

    private static List<String> startedSince(Set<Thread> before) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .map(Thread::getName)
                .sorted()
                .toList();
    }

    private static long mostOfOneNode(List<String> names, Predicate<String> counts) {
        return IntStream.rangeClosed(1, 3)
                .mapToLong(id -> names.stream()
                        .filter(counts.and(name -> isOf(name, id)))
                        .count())
                .max()
                .orElseThrow();
    }

    /** A thread whose name has no node counts for each, unless it is one of the JDK's pools. */
    private static boolean isOf(String thread, int id) {
        Matcher node = NODE.matcher(thread);
        return node.matches()
                ? Integer.parseInt(node.group(1)) == id
                : !thread.startsWith("ForkJoinPool") && !thread.startsWith("junit-");
    }
}
