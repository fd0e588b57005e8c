package io.quorate.runtime.generation;

import io.quorate.api.Beginning;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the engines of all generations on this node share, and how one is made.
 *
 * @param context the context of the first generation
 * @param first the name of its engine
 */
record Site(EngineContext context, String first, Engines engines, Places places, Router router) {

    Stage stage(Generation generation, GenerationMachine machine) {
        return new Stage(
                generation,
                machine,
                settings(generation),
                provider(generation.engine()).create(contextOf(generation, machine)));
    }

    private EngineContext contextOf(Generation generation, GenerationMachine machine) {
        return new EngineContext(
                context.cluster(),
                context.group(),
                generation.number(),
                context.self(),
                generation.number() == 0
                        ? context.initialMembers()
                        : withSelf(generation.members()),
                router.viewOf(generation),
                places.viewOf(generation),
                machine,
                context.limits(),
                settings(generation),
                context.seed() + generation.number());
    }

    EngineProvider provider(String name) {
        return engines.needed(name);
    }

    Settings settings(Generation generation) {
        return generation.number() == 0
                ? context.settings()
                : settings(generation.engine(), generation.settings());
    }

    Settings settings(String engine, Map<String, String> shared) {
        return EngineSettings.of(
                provider(engine), shared, engines, provider(first), context.settings());
    }

    /**
     * The settings for all nodes: those of the change, and those on which the members must agree.
     */
    Map<String, String> sharedSettings(Control.Question question) {
        Settings own = settings(question.engine(), question.settings());
        Map<String, String> shared = new TreeMap<>(question.settings());
        provider(question.engine()).groupSettings().forEach(key -> shared.put(key, own.text(key)));
        return shared;
    }

    /** A node that was added later is not among the members that a generation began with. */
    private Membership withSelf(Membership members) {
        if (members.contains(context.self())) {
            return members;
        }
        List<Member> all = new ArrayList<>(members.members());
        all.add(new Member(context.self(), context.transport().address(), "", Member.Role.LEARNER));
        return new Membership(members.version(), all);
    }

    /**
     * How this node would begin a generation. Nodes whose settings contradict each other, such as
     * in their quorums, get different bytes.
     */
    Bytes beginning(Control.Question question) {
        Beginning beginning =
                provider(question.engine())
                        .beginning(
                                1,
                                question.members(),
                                settings(question.engine(), question.settings()));
        return Fields.write(
                out -> {
                    Fields.bytes(out, beginning.snapshotHeader());
                    for (Bytes record : beginning.records()) {
                        Fields.bytes(out, record);
                    }
                });
    }

    /**
     * Makes the storage of a generation, or what is missing of it. It counts only when a {@link
     * Chain} names it.
     *
     * @throws IOException if the disk refuses; the same can be tried again
     */
    void lay(Generation generation) throws IOException {
        Beginning beginning =
                provider(generation.engine())
                        .beginning(generation.start(), generation.members(), settings(generation));
        layLog(generation, beginning.records());
        SnapshotStore snapshots = places.snapshots(generation);
        if (snapshots.current().isEmpty()) {
            // Empty: each node that begins has the state already.
            try (SnapshotStore.Draft draft =
                    snapshots.create(generation.start(), beginning.snapshotHeader())) {
                draft.publish();
            }
        }
    }

    /** An earlier attempt may have ended after some of the records. */
    private void layLog(Generation generation, List<Bytes> records) {
        List<Bytes> found = new ArrayList<>();
        int place = places.of(generation.number());
        ReplicaLog log = places.storage().openLog(place, Places.IGNORED);
        try (log) {
            log.replay((lsn, record) -> found.add(record));
            int there = found.size();
            if (there > records.size() || !found.equals(records.subList(0, there))) {
                throw new ConsensusError.Corrupt(
                                "the log of " + generation, 0, "it has begun in another way")
                        .asException();
            }
            if (there < records.size()) {
                log.append(records.subList(there, records.size()));
            }
        }
        if (log.durableLsn() < log.lastLsn()) {
            throw new ConsensusError.StorageFailed("the log of " + generation + " cannot be made")
                    .asException();
        }
    }
}
