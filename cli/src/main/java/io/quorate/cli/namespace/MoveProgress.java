package io.quorate.cli.namespace;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Tells the operator of each namespace that has arrived, and what the others wait for if none has for a while. */
final class MoveProgress {

    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final PrintWriter err;
    private Set<String> moving = Set.of();
    private long toldNanos = System.nanoTime();

    MoveProgress(PrintWriter err) {
        this.err = err;
    }

    /** The moves that are left. Namespaces that are only starting do not count. */
    List<String> pending(NamespaceOverview overview) {
        List<NamespaceStatus> left = overview.getNamespacesList().stream()
                .filter(each -> each.getEntry().getReady() && each.getMoving())
                .toList();
        for (NamespaceStatus namespace : overview.getNamespacesList()) {
            Namespace entry = namespace.getEntry();
            if (!namespace.getMoving() && moving.contains(entry.getName())) {
                tell("%s is on %s (%d left)"
                        .formatted(entry.getName(), NamespaceText.nodes(entry.getNodesList()), left.size()));
            }
        }
        moving = left.stream().map(each -> each.getEntry().getName()).collect(Collectors.toSet());
        List<String> pending = left.stream().map(NamespaceText::progress).toList();
        if (System.nanoTime() - toldNanos > STALL_NANOS) {
            pending.forEach(line -> tell("waiting for " + line));
            if (left.stream().anyMatch(MoveProgress::hasLostTarget)) {
                tell("if a joining node stays down, interrupt this command and repeat it: it then chooses another");
            }
        }
        return pending;
    }

    private static boolean hasLostTarget(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .anyMatch(replica -> replica.getCourse() == ReplicaStatus.Course.JOINING && !replica.getUp());
    }

    private void tell(String line) {
        err.println(line);
        toldNanos = System.nanoTime();
    }
}
