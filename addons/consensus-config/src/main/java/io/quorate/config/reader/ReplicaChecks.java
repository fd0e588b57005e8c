package io.quorate.config.reader;

import io.quorate.api.ClusterId;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Provider;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.TransportProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the settings of {@link ReplicaKeys} and of the parts against each other, where each is valid by itself. */
public record ReplicaChecks(Reading reading) {

    /** Checks the names of the parts and of the cluster. */
    public void checkNames() {
        Schema schema = reading.schema();
        for (Part part : schema.parts()) {
            String name = reading.text(part.key());
            List<String> known = schema.providers(part).names();
            if (!known.contains(name)) {
                reading.mistake(
                        part.key(),
                        "'%s' is unknown; on the class path: %s%s"
                                .formatted(
                                        name,
                                        known.isEmpty() ? "none" : String.join(", ", known),
                                        schema.advice(part.key(), name, known)));
            }
        }
        try {
            new ClusterId(reading.text(ReplicaKeys.CLUSTER));
        } catch (IllegalArgumentException e) {
            reading.mistake(ReplicaKeys.CLUSTER, "is wrong: " + e.getMessage());
        }
    }

    /** The provider that the config selects for a part; empty if its name is unknown. */
    public Optional<? extends Provider> chosen(Part part) {
        return reading.schema().providers(part).find(reading.text(part.key()));
    }

    private Optional<TransportProvider> transport() {
        return chosen(Part.TRANSPORT).map(TransportProvider.class::cast);
    }

    /** The mistake that the chosen transport finds in a member's address, if there is one. */
    public Optional<String> addressProblem(String address) {
        return transport().flatMap(transport -> transport.addressProblem(address));
    }

    /** Lets the chosen provider of a part check its settings. */
    public void checkSettings(Part part, MemberTables members) {
        Provider provider = chosen(part).orElse(null);
        if (provider == null || !reading.isValidBelow(part.key(provider, ""))) {
            return;
        }
        Settings settings = part.settings(provider, reading.values());
        List<SettingProblem> problems = new ArrayList<>(provider.problems(settings));
        if (provider instanceof EngineProvider engine) {
            members.membership().ifPresent(group -> problems.addAll(engine.problems(settings, group)));
        }
        reading.mistakes(part.key(provider, ""), problems);
    }

    /** After a change of engine, a node runs another one than its config names. */
    public void warnOfOtherEngines() {
        for (Provider engine : reading.schema().providers(Part.ENGINE).all()) {
            if (engine.name().equals(reading.text(Part.ENGINE.key()))) {
                continue;
            }
            for (SettingProblem problem : engine.problems(Part.ENGINE.settings(engine, reading.values()))) {
                reading.warn("%s %s; a node does not start with it if the cluster has changed to the engine '%s'"
                        .formatted(Part.ENGINE.key(engine, problem.key()), problem.problem(), engine.name()));
            }
        }
    }

    public void checkTransportChange(MemberTables members) {
        if (reading.isValidBelow("transport")) {
            List<Member> all =
                    members.entries().stream().map(MemberTables.Entry::member).toList();
            transport()
                    .ifPresent(old -> reading.mistakes("", TransportChangeTable.problems(reading.values(), old, all)));
        }
    }

    /** @param dataKey the setting with the folder of the node's own data */
    public void checkBackups(String dataKey) {
        if (reading.isValidBelow(ReplicaKeys.BACKUP)) {
            reading.mistakes(ReplicaKeys.BACKUP, BackupTable.problems(reading.values(), dataKey));
        }
    }

    public void checkPendingBytes() {
        requireAtLeast(ReplicaKeys.PENDING_BYTES, ReplicaKeys.COMMAND_BYTES);
    }

    /** Checks that one size has room for another. */
    public void requireAtLeast(String larger, String smaller) {
        Settings typed = reading.typed();
        if (reading.areValid(larger, smaller) && typed.size(larger) < typed.size(smaller)) {
            reading.mistake(
                    reading.firstGiven(larger, smaller),
                    "contradicts the other: %s must be at least %s, %s"
                            .formatted(larger, smaller, typed.size(smaller)));
        }
    }
}
