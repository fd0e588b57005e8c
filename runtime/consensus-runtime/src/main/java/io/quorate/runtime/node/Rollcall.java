package io.quorate.runtime.node;

import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.runtime.node.NodeMessage.Added;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the voters of this node's new groups whether they have added them too, until each group's {@link GroupBootstrap}
 * lets it begin. Used on the node's loop lane.
 *
 * <p>A question also says that its sender has added the group. So when the last voter adds a group, all of them begin
 * within one round trip.
 */
final class Rollcall {

    private static final Logger LOG = LoggerFactory.getLogger(Rollcall.class);

    /** Keeps a message far below the smallest payload limit that holds a usual command. */
    private static final int ENTRIES_MAX = 512;

    private final SharedParts node;
    private final Map<Integer, HostedGroup> waiting = new TreeMap<>();
    private boolean hasWarned;

    Rollcall(SharedParts node) {
        this.node = node;
    }

    void onOpened(HostedGroup group) {
        waiting.put(group.number(), group);
        ask(List.of(group));
    }

    void onTick() {
        if (waiting.isEmpty()) {
            hasWarned = false;
            return;
        }
        ask(List.copyOf(waiting.values()));
        if (!hasWarned) {
            warnOfFirst();
        }
    }

    /** Thousands of groups may wait for the same node, so one line stands for all. */
    private void warnOfFirst() {
        for (HostedGroup group : waiting.values()) {
            Optional<Concern> concern = group.admission().whyNotBegun();
            if (concern.isPresent()) {
                LOG.warn("{} (groups that wait: {})", concern.get().message(), waiting.size());
                hasWarned = true;
                return;
            }
        }
    }

    private void ask(List<HostedGroup> groups) {
        Map<NodeId, List<Added.Entry>> questions = new TreeMap<>();
        for (HostedGroup group : groups) {
            if (!isStillWaiting(group)) {
                continue;
            }
            Added.Entry own = new Added.Entry(group.number(), group.admission().lineage(), false);
            for (NodeId voter : group.admission().bootstrap().unheardVoters()) {
                questions.computeIfAbsent(voter, absent -> new ArrayList<>()).add(own);
            }
        }
        questions.forEach((voter, entries) -> send(voter, entries, true));
    }

    private boolean isStillWaiting(HostedGroup group) {
        boolean waits = !group.isClosed() && !group.tryBegin();
        if (!waits) {
            waiting.remove(group.number(), group);
        }
        return waits;
    }

    void receive(NodeId from, Added added) {
        List<Added.Entry> answers = new ArrayList<>();
        for (Added.Entry theirs : added.entries()) {
            HostedGroup group = waiting.get(theirs.group());
            if (group != null) {
                group.admission().onAdded(from, theirs);
                isStillWaiting(group);
            }
            StoredReplica own = node.catalog().contents().get(theirs.group());
            if (own != null && added.wantsReply()) {
                answers.add(new Added.Entry(own.group(), own.lineage(), own.hasMet()));
            }
        }
        send(from, answers, false);
    }

    private void send(NodeId to, List<Added.Entry> entries, boolean wantsReply) {
        PeerNode peer = node.peers().get(to);
        if (peer == null || !peer.answersRollcalls()) {
            return;
        }
        for (int first = 0; first < entries.size(); first += ENTRIES_MAX) {
            int end = Math.min(entries.size(), first + ENTRIES_MAX);
            node.send(to, new Added(entries.subList(first, end), wantsReply));
        }
    }
}
