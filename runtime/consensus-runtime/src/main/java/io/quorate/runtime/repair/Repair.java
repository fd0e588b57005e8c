package io.quorate.runtime.repair;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.Holdings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Repairs a damaged storage before any engine runs on it. During the repair, the node only exchanges commands and
 * snapshots with its peers, and counts toward no quorum. It waits indefinitely until some peer has the missing data.
 */
public final class Repair implements AutoCloseable {

    private static final long TICK_NANOS = 100_000_000L;
    private static final long REPORT_NANOS = 10_000_000_000L;
    private static final int SOURCES_NAMED = 8;

    private final DamagedStorage storage;

    /** The logs of a shared storage; empty for a storage of one group. */
    private final Optional<LogDirectory> directory;

    private final Holdings holdings;
    private final RepairLink link;
    private final RepairSource source;
    private final Consumer<String> progress;
    private final Map<Integer, PeerSearch<RepairPlan>> searches = new TreeMap<>();

    /**
     * The searches for missing data at the peers, one for each log that may still be incomplete. Only the first one
     * sends requests.
     */
    private final ArrayDeque<PeerSearch<RepairPlan>> queue = new ArrayDeque<>();

    private final CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
    private long reportNanos;

    /**
     * @param progress receives progress messages, each phrased to follow the node's name, such as "asks its peers for
     *     ..."
     */
    public Repair(DamagedStorage storage, RepairLink link, Consumer<String> progress) {
        this(storage, Optional.empty(), link, progress);
    }

    /**
     * Like {@link #Repair(DamagedStorage, RepairLink, Consumer)}. If {@code directory} is present, the storage is
     * shared by many groups, and the directory lists their logs.
     */
    public Repair(
            DamagedStorage storage, Optional<LogDirectory> directory, RepairLink link, Consumer<String> progress) {
        this.storage = storage;
        this.directory = directory;
        this.holdings = directory
                .<Holdings>map(logs -> new NamedHoldings(storage, logs))
                .orElse(storage);
        this.link = link;
        this.progress = progress;
        this.source = new RepairSource(holdings, link);
    }

    /**
     * Starts the repair.
     *
     * @param damage the error that prevented the node from starting
     * @param applied the last applied position of the state machine; empty if the state is being replaced. Such a state
     *     may be wrong, so this node then serves no snapshot to peers
     * @param configured members to contact in addition to those found in the storage
     * @return completes on the loop lane with a description of the data that the repair used; with an empty value if
     *     new damage requires another repair; or exceptionally if the disk fails
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if the damage cannot be repaired
     */
    public CompletionStage<Optional<String>> start(
            ConsensusError.Corrupt damage, OptionalLong applied, List<Member> configured) {
        check(searches.isEmpty(), "a repair of %d logs is started twice", searches.size());
        if (applied.isEmpty()) {
            holdings.formats().keySet().forEach(log -> holdings.snapshots(log).withholdUpTo(Long.MAX_VALUE));
        }
        List<RepairPlan> plans = new ArrayList<>();
        holdings.formats()
                .forEach((log, format) -> plans.add(new RepairPlan(
                        storage,
                        log,
                        directory.map(logs -> logs.stored(log).orElseThrow()).orElse(log),
                        format,
                        needsSnapshot(log, applied.orElse(0)))));
        List<Member> newestFirst = new ArrayList<>(configured);
        plans.forEach(plan -> newestFirst.addAll(0, plan.members()));
        List<NodeId> peers = link.connect(newestFirst);
        plans.forEach(plan -> searches.put(plan.log(), new PeerSearch<>(plan, link, peers, progress)));
        queue.addAll(searches.values());
        Optional<RepairPlan> open = incomplete().map(PeerSearch::plan);
        if (open.isEmpty() && !storage.has(damage)) {
            throw damage.asException();
        }
        if (open.isPresent() && peers.isEmpty()) {
            throw storage.refusal("it lacks "
                    + open.get().describeMissing()
                    + ", and the node has no peer"
                    + directory
                            .map(logs -> "; " + logs.advice(open.get().log()))
                            .orElse(""));
        }
        open.ifPresent(plan -> progress.accept("asks its peers for " + plan.describeMissing()));
        reportNanos = link.lanes().nanoTime();
        link.listen((from, message) -> run(() -> receive(from, message)));
        link.lanes().loop(this::tick);
        return outcome;
    }

    /**
     * Whether the state machine will be restored from this log's snapshot: the snapshot is ahead of the state, and no
     * later generation has a non-empty snapshot.
     */
    private boolean needsSnapshot(int log, long applied) {
        if (directory.isPresent()) {
            // On a shared storage, a group's damaged snapshot is replaced later, when that group is
            // opened, so that the other groups need not wait for the replacement.
            return false;
        }
        boolean hasNewer = storage.formats().tailMap(log + 1).keySet().stream()
                .flatMap(later -> storage.snapshots(later).current().stream())
                .anyMatch(snapshot -> snapshot.size() > 0);
        return !hasNewer
                && storage.snapshots(log)
                        .current()
                        .filter(snapshot -> snapshot.position() > applied)
                        .isPresent();
    }

    private Optional<PeerSearch<RepairPlan>> incomplete() {
        while (!queue.isEmpty() && queue.getFirst().plan().isComplete()) {
            queue.removeFirst();
        }
        return Optional.ofNullable(queue.peekFirst());
    }

    /** The lowest position that a peer's snapshot must have to supply the missing data; 0 if nothing is missing. */
    public long awaitedPosition() {
        return incomplete().map(search -> search.plan().snapshotMin()).orElse(0L);
    }

    private void receive(NodeId from, RepairMessage message) throws IOException {
        source.respond(from, message);
        PeerSearch<RepairPlan> search = searches.get(message.log());
        if (search != null) {
            search.receive(from, message);
        }
    }

    private void tick() {
        run(this::report);
        if (!outcome.isDone()) {
            link.lanes().loopAfter(TICK_NANOS, this::tick);
        }
    }

    private void report() {
        long now = link.lanes().nanoTime();
        if (now - reportNanos >= REPORT_NANOS) {
            reportNanos = now;
            source.releaseIdle();
            incomplete().filter(search -> !search.isFetchingSnapshot()).ifPresent(this::onStalled);
        }
    }

    private void onStalled(PeerSearch<RepairPlan> search) {
        progress.accept("still waits for "
                + search.plan().describeMissing()
                + "; "
                + advice(search.plan().log()));
        if (directory.isPresent()) {
            // Move on to the next group, so that every stalled group is reported.
            queue.addLast(queue.removeFirst());
        }
    }

    private String advice(int log) {
        return directory
                .map(logs -> logs.advice(log))
                .orElse(
                        "start the other members, with a version that repairs. If none has these data, replace this node or restore a backup");
    }

    private interface Step {
        void run() throws IOException;
    }

    private void run(Step step) {
        if (outcome.isDone()) {
            return;
        }
        try {
            step.run();
            incomplete().ifPresent(PeerSearch::advance);
            if (incomplete().isEmpty()) {
                finish();
            }
        } catch (DamagedAgainException e) {
            progress.accept("begins again: " + e.getMessage());
            outcome.complete(Optional.empty());
        } catch (IOException e) {
            outcome.completeExceptionally(
                    new ConsensusException(new ConsensusError.StorageFailed("the log cannot be repaired: " + e), e));
        } catch (RuntimeException | Error e) {
            outcome.completeExceptionally(e);
        }
    }

    private void finish() throws IOException {
        Map<Integer, RepairPlan> plans = new TreeMap<>();
        Set<String> fetched = new LinkedHashSet<>();
        for (PeerSearch<RepairPlan> search : searches.values()) {
            check(
                    !search.isFetchingSnapshot(),
                    "log %d is rewritten while a snapshot for it is being fetched",
                    search.plan().log());
            plans.put(search.plan().storedLog(), search.plan());
            fetched.addAll(search.fetched());
        }
        check(
                plans.size() == holdings.formats().size(),
                "logs %s are in use, but only %s would keep their records",
                holdings.formats().keySet(),
                plans.keySet());
        if (directory.isPresent()) {
            Map<Integer, DamagedStorage.Replacement> all = new TreeMap<>(plans);
            directory.get().listings().forEach((log, records) -> all.put(log, DamagedStorage.Replacement.of(records)));
            storage.replace(all, directory.get()::isKept);
        } else {
            storage.replace(plans);
        }
        outcome.complete(Optional.of(
                fetched.isEmpty()
                        ? "the node's own files"
                        : fetched.stream().limit(SOURCES_NAMED).collect(Collectors.joining(" and "))));
    }

    /**
     * Stops exchanging repair messages with peers, and closes the lanes of the {@link RepairLink}. The storage and the
     * transport stay open.
     */
    @Override
    public void close() {
        link.close();
        source.close();
    }
}
