package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineProvider;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks, without side effects, whether this node can change to another engine. */
final class Preconditions {

    private final GenerationFactory factory;
    private final Succession succession;

    Preconditions(GenerationFactory factory, Succession succession) {
        this.factory = factory;
        this.succession = succession;
    }

    ControlMessage.PrecheckResponse respond(ControlMessage.PrecheckRequest request) {
        Optional<String> permanent = permanentProblem(request);
        return new ControlMessage.PrecheckResponse(
                request.id(), permanent.or(() -> temporaryProblem(request)).orElse(""), permanent.isEmpty());
    }

    private Optional<String> temporaryProblem(ControlMessage.PrecheckRequest request) {
        Generation current = succession.chain().current();
        if (request.generation() != current.number()) {
            return Optional.of("is in " + current + ", not in generation " + request.generation());
        }
        if (succession.step() != ChangeStep.NONE) {
            return Optional.of("has not completed the previous change, which takes a snapshot");
        }
        return Optional.empty();
    }

    /** Finds a problem that retrying will not solve, such as a missing engine or invalid settings. */
    Optional<String> permanentProblem(ControlMessage.PrecheckRequest request) {
        if (!factory.stores().shared().isRenamable()) {
            return Optional.of("has a storage that cannot change its engine");
        }
        if (request.generation() + 1 >= GenerationStorage.GENERATIONS_MAX) {
            return Optional.of("has changed its engine too often");
        }
        EngineProvider provider = factory.engines().find(request.engine()).orElse(null);
        if (provider == null) {
            return Optional.of("has no engine '"
                    + request.engine()
                    + "' on its class path, only "
                    + String.join(", ", factory.engines().names()));
        }
        if (provider.protocolVersion() != request.protocolVersion()) {
            return Optional.of("has version "
                    + provider.protocolVersion()
                    + " of that engine's protocol, not "
                    + request.protocolVersion());
        }
        if (!provider.capabilities().contains(Capability.SNAPSHOT)) {
            return Optional.of("cannot use it: an engine without snapshots cannot take over");
        }
        try {
            return settingsProblem(provider, request).or(factory.engines()::objection);
        } catch (ConsensusException e) {
            return Optional.of(
                    e.error() instanceof ConsensusError.Unsupported
                            ? "cannot use it: that engine cannot take over an existing state"
                            : "cannot use it: " + e.error().message());
        } catch (RuntimeException | LinkageError e) {
            return Optional.of("cannot use it: " + e);
        }
    }

    private Optional<String> settingsProblem(EngineProvider provider, ControlMessage.PrecheckRequest request) {
        Settings settings = factory.settings(request.engine(), request.settings());
        List<SettingProblem> problems = new ArrayList<>(provider.problems(settings));
        problems.addAll(provider.problems(settings, request.members()));
        SettingProblem.refuse(problems);
        Bytes beginning = factory.beginning(request);
        createWithoutStarting(request);
        return request.beginning().isEmpty() || request.beginning().equals(beginning)
                ? Optional.empty()
                : Optional.of(
                        "has other settings for it than the leader; give those that must be the same, such as quorums, with the change");
    }

    private void createWithoutStarting(ControlMessage.PrecheckRequest request) {
        Generation next = new Generation(
                request.generation() + 1,
                request.engine(),
                request.settings(),
                request.members(),
                1,
                0,
                0,
                0,
                factory.first());
        StateMachine state = factory.context().stateMachine();
        factory.createEngine(next, new GenerationMachine(state, next, succession, 0))
                .engine()
                .close();
    }
}
