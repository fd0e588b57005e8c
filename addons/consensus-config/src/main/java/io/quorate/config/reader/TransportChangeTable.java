package io.quorate.config.reader;

import io.quorate.api.Member;
import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.dual.DualTransportProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table {@code [transport_change]} of a config, and those of the transports below it. */
public final class TransportChangeTable {

    /** Follows the error about a step that does not exist. */
    static final String LAST_STEP =
            "; for step 3, set consensus.transport to the new transport, rename [transport_change.NAME] to [transport.NAME] in place of the old table, and remove [transport_change]";

    private TransportChangeTable() {}

    /** The settings, by their keys in a config. */
    public static List<Setting> settings(Providers<? extends Provider> transports) {
        List<Setting> all = new ArrayList<>();
        all.add(Setting.choice(
                ReplicaKeys.CHANGE_STEP,
                "The node's step in a change of the transport or of its TLS; 0 for no change.",
                "0",
                "1",
                "2"));
        all.add(
                Setting.text(
                        ReplicaKeys.CHANGE_TO,
                        "",
                        "The new transport, which may be the old one. Its settings go into [transport_change.NAME], which has the keys of [transport.NAME], and takes no value from there."));
        all.add(
                Setting.number(
                        ReplicaKeys.CHANGE_PORT_OFFSET,
                        TransportChange.PORT_OFFSET,
                        1,
                        TransportChange.PORT_OFFSET_MAX,
                        "What is added to the port of a member's address to get its second port during the change. It must be the same at all nodes."));
        for (Provider transport : transports.all()) {
            String prefix = prefixOf(transport.name());
            transport.settings().forEach(each -> all.add(each.withKey(prefix + each.key())));
        }
        return all;
    }

    /** The prefix of the settings of a new transport. */
    public static String prefixOf(String transport) {
        return ReplicaKeys.CHANGE + transport + ".";
    }

    static int step(Map<String, String> values) {
        return Integer.parseInt(values.getOrDefault(ReplicaKeys.CHANGE_STEP, "0"));
    }

    /** The change; empty unless the step is 1 or 2, and the new transport is known. */
    public static Optional<TransportChange> of(Map<String, String> values) {
        int step = step(values);
        if (step == 0) {
            return Optional.empty();
        }
        return Providers.transports()
                .find(values.getOrDefault(ReplicaKeys.CHANGE_TO, ""))
                .map(to -> new TransportChange(
                        step,
                        to.name(),
                        Schema.below(prefixOf(to.name()), to, values),
                        Integer.parseInt(values.getOrDefault(ReplicaKeys.CHANGE_PORT_OFFSET, ""))));
    }

    /**
     * The mistakes among values that are each valid, by their keys in a config.
     *
     * @param old the transport that {@code consensus.transport} selects
     */
    static List<SettingProblem> problems(Map<String, String> values, TransportProvider old, List<Member> members) {
        Optional<TransportChange> change = of(values);
        if (change.isEmpty() && step(values) > 0) {
            String given = values.getOrDefault(ReplicaKeys.CHANGE_TO, "");
            return List.of(new SettingProblem(
                    ReplicaKeys.CHANGE_TO,
                    "must name the new transport%s; on the class path: %s"
                            .formatted(
                                    given.isEmpty() ? "" : ", not '" + given + "'",
                                    String.join(", ", Providers.transports().names()))));
        }
        return change.map(present -> problems(present, old, Part.TRANSPORT.settings(old, values), members))
                .orElse(List.of());
    }

    private static List<SettingProblem> problems(
            TransportChange change, TransportProvider old, Settings ofOld, List<Member> members) {
        TransportProvider to = Providers.transports().named(change.transport());
        List<SettingProblem> own = to.problems(Settings.of(to, change.settings()));
        if (!own.isEmpty()) {
            return below(prefixOf(to.name()), own);
        }
        DualTransportProvider dual = new DualTransportProvider(old, change);
        List<SettingProblem> problems = new ArrayList<>(dual.changeProblems(ofOld, members));
        members.stream()
                .flatMap(member -> dual.addressProblem(member.address()).stream())
                .findFirst()
                .ifPresent(problem -> problems.add(new SettingProblem("to", "cannot be used: " + problem)));
        return below(ReplicaKeys.CHANGE, problems);
    }

    private static List<SettingProblem> below(String prefix, List<SettingProblem> problems) {
        return problems.stream()
                .map(each -> new SettingProblem(prefix + each.key(), each.problem()))
                .toList();
    }
}
