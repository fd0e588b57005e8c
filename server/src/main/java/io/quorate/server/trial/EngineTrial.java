package io.quorate.server.trial;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.StateMachine;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.server.peer.NoTransport;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A dry run of a stopped node's engine: starts it on its storage, as the node would, and stops it at once. The engine
 * reaches no other node, and its files do not change.
 */
public final class EngineTrial {

    /**
     * What a log says about its group.
     *
     * @param history the ID of its history, if it has one
     * @param members those of the log, and those that the trial was given
     */
    public record Found(Optional<String> history, String firstEngine, List<Member> members, long snapshotPosition) {

        /** What a storage says without its engine, which alone knows the members. */
        public static Found in(StoredGroup stored, List<Member> members) {
            Storage storage = stored.storage();
            long snapshot = stored.enginesByLog().keySet().stream()
                    .flatMap(log -> storage.snapshots(log).current().stream())
                    .mapToLong(SnapshotInfo::position)
                    .max()
                    .orElse(0);
            return new Found(HistoryStore.idIn(storage), stored.firstEngine(), members, snapshot);
        }
    }

    private EngineTrial() {}

    /** Two placeholder voters. A single voter would elect itself during the dry run. */
    public static List<Member> placeholderMembers(NodeId self) {
        NodeId other = NodeId.of(self.value() == 1 ? 2 : 1);
        return List.of(Member.voter(self, "here"), Member.voter(other, "nowhere"));
    }

    /**
     * Returns normally if the engine can start.
     *
     * @param members the members that the group began with
     * @param settings returns the configured settings of an engine, by its name
     * @param state the state from which it would continue
     * @throws RuntimeException the exception that a real start of the engine or its storage would throw
     */
    public static Found run(
            StorageProvider storages,
            StorageContext context,
            List<Member> members,
            Function<String, Map<String, String>> settings,
            StateMachine state) {
        try (StoredGroup stored = StoredGroup.open(storages::openForTrial, context, ReservedGroups.SERVER_STATE)) {
            return run(stored, ReservedGroups.SERVER_STATE, context, members, settings, state);
        }
    }

    /** As the other {@code run}, for any group of a storage that is open for a trial. */
    public static Found run(
            StoredGroup stored,
            int group,
            StorageContext context,
            List<Member> members,
            Function<String, Map<String, String>> settings,
            StateMachine state) {
        Engines engines = Engines.onClassPath(settings);
        try (ConsensusEngine engine = SwitchableEngine.create(
                new EngineContext(
                        context.cluster(),
                        group,
                        0,
                        context.node(),
                        Membership.initial(members),
                        new NoTransport(),
                        stored.storage(),
                        state,
                        EngineLimits.DEFAULT,
                        Settings.of(engines.needed(stored.firstEngine()), settings.apply(stored.firstEngine())),
                        0),
                stored.firstEngine(),
                engines)) {
            engine.start();
            return Found.in(stored, merge(members, engine.status().membership().members()));
        }
    }

    /** Of members that share an ID or an address, the first counts. */
    private static List<Member> merge(List<Member> first, List<Member> second) {
        List<Member> all = new ArrayList<>(first);
        for (Member member : second) {
            if (first.stream()
                    .noneMatch(known ->
                            known.id().equals(member.id()) || known.address().equals(member.address()))) {
                all.add(member);
            }
        }
        return List.copyOf(all);
    }
}
