package io.quorate.server.placement;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.Capability;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.config.NodeConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the engine of a new namespace and its settings, so that its group can begin. */
final class EngineCheck {

    private static final int VOTERS_MAX = 5;

    private EngineCheck() {}

    /**
     * Returns the namespace with its engine and settings in their canonical spelling. Blocks.
     *
     * @throws io.quorate.api.ConsensusException if the engine is unknown, or a setting is wrong
     */
    static Namespace require(Namespace namespace, NodeConfig config) {
        EngineProvider engine = Providers.engines().named(namespace.getEngine());
        if (!engine.capabilities().containsAll(Set.of(Capability.SNAPSHOT, Capability.MEMBERSHIP_CHANGE))) {
            throw NamespaceChecks.invalid(
                    "the engine '" + engine.name() + "' cannot add replicas to a group; choose another");
        }
        Map<String, String> values = new HashMap<>(config.engineSettings(engine.name()));
        values.keySet().removeAll(engine.groupSettings());
        values.putAll(namespace.getSettingsMap());
        Settings settings = Settings.of(engine, values);
        SettingProblem.refuse(engine.problems(settings));
        if (namespace.containsSettings("priority")) {
            throw NamespaceChecks.invalid("a namespace takes no priority: the nodes share out the leaders evenly");
        }
        List<Member> voters = new ArrayList<>();
        while (voters.size() < VOTERS_MAX) {
            voters.add(NestedNode.voter(NodeId.of(voters.size() + 1)));
            List<SettingProblem> problems = engine.problems(settings, Membership.initial(voters));
            if (!problems.isEmpty()) {
                throw NamespaceChecks.invalid(
                        "a namespace begins with one voter, grows and moves, so its settings must suit any voters; with "
                                + voters.size()
                                + ": "
                                + problems.get(0).key()
                                + " "
                                + problems.get(0).problem());
            }
        }
        Namespace.Builder spelled = namespace.toBuilder().setEngine(engine.name());
        namespace.getSettingsMap().keySet().forEach(key -> spelled.putSettings(key, settings.text(key)));
        return spelled.build();
    }
}
