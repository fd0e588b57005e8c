package io.quorate.runtime.generation;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Beginning;
import io.quorate.api.Bytes;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.Settings;
import io.quorate.runtime.support.Fields;
import io.quorate.runtime.support.Newcomer;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Creates the engine and the initial storage of each generation, from the parts that all generations on this node
 * share.
 *
 * @param context the context of the first generation
 * @param first the name of the first generation's engine
 */
record GenerationFactory(
        EngineContext context, String first, Engines engines, GenerationStorage stores, GenerationRouter router) {

    RunningGeneration createEngine(Generation generation, GenerationMachine machine) {
        return new RunningGeneration(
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
                generation.number() == 0 ? context.initialMembers() : withSelf(generation.members()),
                router.viewOf(generation),
                stores.viewOf(generation),
                machine,
                context.limits(),
                settings(generation),
                context.seed() + generation.number(),
                context.host());
    }

    EngineProvider provider(String name) {
        return engines.needed(name);
    }

    Settings settings(Generation generation) {
        return generation.number() == 0 ? context.settings() : settings(generation.engine(), generation.settings());
    }

    Settings settings(String engine, Map<String, String> shared) {
        return EngineSettings.of(provider(engine), shared, engines, provider(first), context.settings());
    }

    /**
     * The engine settings that all nodes must use after an engine change: those in {@code request}, plus this node's
     * values for the engine's group-wide settings.
     */
    Map<String, String> sharedSettings(ControlMessage.PrecheckRequest request) {
        Settings own = settings(request.engine(), request.settings());
        Map<String, String> shared = new TreeMap<>();
        request.settings().keySet().forEach(key -> shared.put(key, own.text(key)));
        provider(request.engine()).groupSettings().forEach(key -> shared.put(key, own.text(key)));
        return shared;
    }

    /** Adds this node as a learner if it became a member only after the generation had started. */
    private Membership withSelf(Membership members) {
        if (members.contains(context.self())) {
            return members;
        }
        Member self = new Member(context.self(), context.transport().address(), "", Member.Role.LEARNER);
        return new Membership(members.version(), Newcomer.among(members.members(), self));
    }

    /**
     * Encodes the initial snapshot header and log that this node would write for the requested engine. Nodes compare
     * these bytes to detect conflicting settings, such as different quorums.
     */
    Bytes beginning(ControlMessage.PrecheckRequest request) {
        Beginning beginning = provider(request.engine())
                .beginning(1, request.members(), settings(request.engine(), request.settings()));
        return Fields.write(out -> {
            Fields.bytes(out, beginning.snapshotHeader());
            for (Bytes record : beginning.records()) {
                Fields.bytes(out, record);
            }
        });
    }

    /**
     * Creates the initial log and snapshot of a generation, or completes them after a crash. They are not used until
     * the stored {@link GenerationChain} contains the generation.
     *
     * @throws IOException if writing fails; the call can be retried
     */
    void createStorage(Generation generation) throws IOException {
        check(
                generation.number() > 0 && generation.number() < GenerationStorage.GENERATIONS_MAX,
                "the storage of generation %d would overwrite other data",
                generation.number());
        Beginning beginning =
                provider(generation.engine()).beginning(generation.start(), generation.members(), settings(generation));
        // A snapshot with only a header is enough: the node already has the state.
        new FirstStorage(stores.assigned(generation), generation.start(), beginning)
                .writeTo(stores.shared(), out -> {});
    }
}
