package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.LongOperations;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.group.ContactWatch;
import java.time.Duration;
import java.util.Optional;

/** Waits for a learner to catch up with the leader. */
final class LearnerWait {

    static final String REPEAT = "repeat this command to go on";

    private static final long PAUSE_MILLIS = 250;

    private static final Duration SLOW_ANSWER_TIMEOUT = Duration.ofSeconds(15);

    private final ClusterCommand command;
    private final Duration timeout;
    private final boolean isRestarted;
    private final ContactWatch contact = newWatch();

    LearnerWait(ClusterCommand command, Duration timeout) {
        this(command, timeout, false);
    }

    /**
     * @param isRestarted whether the node was just restarted. If so, it must answer the leader after this object was
     *     created, since until then the leader may report the progress of the old process
     */
    LearnerWait(ClusterCommand command, Duration timeout, boolean isRestarted) {
        this.isRestarted = isRestarted;
        this.command = command;
        this.timeout = timeout;
    }

    /**
     * Waits until the member has caught up, and shows its progress.
     *
     * @param consequence the end of the error message after a timeout
     * @param requireRunning throws if the node's process has exited
     * @throws UsageException if there is no such member
     * @throws IllegalStateException if it took too long
     */
    void await(KvAdmin admin, NodeId node, String consequence, Runnable requireRunning) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        ClusterMembers members = admin.members();
        if (!hasCaughtUp(members, node)) {
            members = awaitLog(admin, node, deadline, consequence, requireRunning, members);
        }
        if (members.membership().learners().contains(node)) {
            awaitFeed(node, members.decided(), deadline, consequence);
        }
    }

    /** An application's learner takes the place of a voter only with the feed that its peers have. */
    private void awaitFeed(NodeId node, long position, Deadline deadline, String consequence)
            throws InterruptedException {
        command.endpoints().restartTimeout();
        ClusterCommand.Answer relay = command.firstAnswer()
                .filter(answer -> answer.status().hasFeed())
                .orElse(null);
        if (relay == null) {
            return;
        }
        NodeRoute route = NodeRoute.to(relay.endpoint()).toMember(relay.status(), node, "");
        String shown = null;
        while (true) {
            String problem = "";
            try {
                if (hasFeed(route, position)) {
                    break;
                }
            } catch (KvClientException e) {
                // A learner catches up while it starts, before it answers for its admin port.
                if (Failure.of(e).exit() != ExitCode.UNANSWERED) {
                    throw e;
                }
                problem = " (" + Failure.of(e).message() + ")";
            }
            if (!problem.equals(shown)) {
                command.err().println("waiting for node " + node + " to fetch the feed" + problem);
                shown = problem;
            }
            if (!deadline.pause(PAUSE_MILLIS)) {
                throw new IllegalStateException("node %s has not fetched the feed in %s s%s; %s"
                        .formatted(node, timeout.toSeconds(), problem, consequence));
            }
        }
        command.endpoints().restartTimeout();
    }

    /** The failure of a command that has made a node a learner, and can be repeated. */
    static IllegalStateException unfinished(NodeId node, KvClientException cause) {
        return new IllegalStateException(
                "node %s is a learner, and not a voter yet: %s; %s".formatted(node, cause.getMessage(), REPEAT), cause);
    }

    private boolean hasFeed(NodeRoute route, long position) {
        try (KvAdmin learner = KvAdmin.create(route.in(command.endpoints().configAfresh()))) {
            StatusReply status = learner.longOperations(
                            route.endpoint(), new LongOperations.Patience(SLOW_ANSWER_TIMEOUT, (at, operation) -> {}))
                    .status();
            return !status.hasFeed()
                    || (status.getApplied() >= position && !status.getFeed().getFetching());
        }
    }

    private ClusterMembers awaitLog(
            KvAdmin admin,
            NodeId node,
            Deadline deadline,
            String consequence,
            Runnable requireRunning,
            ClusterMembers first)
            throws InterruptedException {
        ClusterMembers members = first;
        ProgressLine progress = new ProgressLine(command.err(), "positions");
        do {
            requireRunning.run();
            progress.update(matched(members, node), members.decided(), contactProblem(members, node));
            if (!deadline.pause(PAUSE_MILLIS)) {
                throw new IllegalStateException("node %s has not caught up in %s s%s; %s"
                        .formatted(node, timeout.toSeconds(), contactProblem(members, node), consequence));
            }
            // This loop has its own time limit, so each poll gets the command's full timeout.
            command.endpoints().restartTimeout();

            members = admin.members();
        } while (!hasCaughtUp(members, node));
        progress.end(matched(members, node), members.decided());
        return members;
    }

    private boolean hasCaughtUp(ClusterMembers members, NodeId node) {
        if (isRestarted && !hasAnswered(contact, members, node)) {
            return false;
        }
        Member member = members.membership()
                .member(node)
                .orElseThrow(() -> new UsageException("node " + node + " is not a member"));
        ClusterMembers.Progress progress = members.progress().get(node);
        return member.isVoter()
                || (progress != null
                        && contact.hasCaughtUp(progress.sinceContactMillis(), progress.matched(), members.decided()));
    }

    /** Whether a node is the leader, or has recently answered the leader. */
    static boolean isInContact(ClusterMembers members, NodeId node) {
        return node.equals(members.node())
                || sinceContactMillis(members, node)
                        .filter(age -> !ContactWatch.isSilent(age))
                        .isPresent();
    }

    /**
     * Waits for a member to answer the leader, and returns whether it did. Earlier answers do not count, since the node
     * may have been stopped a moment ago. Waits longer if the node's client port is open.
     */
    static boolean answers(KvAdmin admin, NodeId node) throws InterruptedException {
        ContactWatch contact = newWatch();
        Deadline deadline = Deadline.after(SLOW_ANSWER_TIMEOUT);
        do {

            ClusterMembers members = admin.members();
            if (hasAnswered(contact, members, node)) {
                return true;
            }
            if (contact.isOverdue() && !serves(admin, members, node)) {
                return false;
            }
        } while (deadline.pause(PAUSE_MILLIS));
        return false;
    }

    private static ContactWatch newWatch() {
        return new ContactWatch(System::nanoTime, Duration.ofMillis(PAUSE_MILLIS));
    }

    private static boolean hasAnswered(ContactWatch contact, ClusterMembers members, NodeId node) {
        return node.equals(members.node())
                || contact.isNew(sinceContactMillis(members, node).orElse(-1L));
    }

    private static boolean serves(KvAdmin admin, ClusterMembers members, NodeId node) {
        String endpoint =
                members.membership().member(node).map(Member::clientAddress).orElse("");
        try {
            return !endpoint.isEmpty() && admin.membersAt(endpoint).node().equals(node);
        } catch (KvClientException e) {
            return !e.isUnanswered();
        }
    }

    private static Optional<Long> sinceContactMillis(ClusterMembers members, NodeId node) {
        return Optional.ofNullable(members.progress().get(node))
                .map(ClusterMembers.Progress::sinceContactMillis)
                .filter(millis -> millis >= 0);
    }

    private static long matched(ClusterMembers members, NodeId node) {
        return members.lag(node).map(lag -> members.decided() - lag).orElse(0L);
    }

    private static String contactProblem(ClusterMembers members, NodeId node) {
        return sinceContactMillis(members, node)
                .map(age -> ContactWatch.isSilent(age) ? "; the last contact was " + age / 1_000 + " s ago" : "")
                .orElse("; the leader has had no contact with it yet: is it running?");
    }
}
