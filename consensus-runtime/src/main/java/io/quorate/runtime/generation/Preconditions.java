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

/** Checks whether this node can change to another engine. Changes nothing. */
final class Preconditions {

    private final Site site;
    private final Succession succession;

    Preconditions(Site site, Succession succession) {
        this.site = site;
        this.succession = succession;
    }

    Control.Answer answer(Control.Question question) {
        Optional<String> lasting = lastingProblem(question);
        return new Control.Answer(
                question.id(),
                lasting.or(() -> temporaryProblem(question)).orElse(""),
                lasting.isEmpty());
    }

    private Optional<String> temporaryProblem(Control.Question question) {
        Generation present = succession.chain().present();
        if (question.generation() != present.number()) {
            return Optional.of("is in " + present + ", not in generation " + question.generation());
        }
        if (!succession.isSettled()) {
            return Optional.of("has not completed the previous change, which takes a snapshot");
        }
        return Optional.empty();
    }

    /** A problem that waiting does not solve. */
    Optional<String> lastingProblem(Control.Question question) {
        if (!site.places().storage().isRenamable()) {
            return Optional.of("has a storage that cannot change its engine");
        }
        if (question.generation() + 1 >= Places.GENERATIONS_MAX) {
            return Optional.of("has changed its engine too often");
        }
        EngineProvider provider = site.engines().find(question.engine()).orElse(null);
        if (provider == null) {
            return Optional.of(
                    "has no engine '"
                            + question.engine()
                            + "' on its class path, only "
                            + String.join(", ", site.engines().names()));
        }
        if (provider.protocolVersion() != question.protocolVersion()) {
            return Optional.of(
                    "has version "
                            + provider.protocolVersion()
                            + " of that engine's protocol, not "
                            + question.protocolVersion());
        }
        if (!provider.capabilities().contains(Capability.SNAPSHOT)) {
            return Optional.of("cannot use it: an engine without snapshots cannot take over");
        }
        try {
            return settingsProblem(provider, question).or(site.engines()::objection);
        } catch (ConsensusException e) {
            return Optional.of(
                    e.error() instanceof ConsensusError.Unsupported
                            ? "cannot use it: that engine cannot take over an existing state"
                            : "cannot use it: " + e.error().message());
        } catch (RuntimeException | LinkageError e) {
            return Optional.of("cannot use it: " + e);
        }
    }

    private Optional<String> settingsProblem(EngineProvider provider, Control.Question question) {
        Settings settings = site.settings(question.engine(), question.settings());
        List<SettingProblem> problems = new ArrayList<>(provider.problems(settings));
        problems.addAll(provider.problems(settings, question.members()));
        SettingProblem.refuse(problems);
        Bytes beginning = site.beginning(question);
        createWithoutStarting(question);
        return question.beginning().isEmpty() || question.beginning().equals(beginning)
                ? Optional.empty()
                : Optional.of(
                        "has other settings for it than the leader; give those that must be the same, such as quorums, with the change");
    }

    private void createWithoutStarting(Control.Question question) {
        Generation asked =
                new Generation(
                        question.generation() + 1,
                        question.engine(),
                        question.settings(),
                        question.members(),
                        1,
                        0,
                        0,
                        0,
                        site.first());
        StateMachine state = site.context().stateMachine();
        site.stage(asked, new GenerationMachine(state, asked, succession, 0)).engine().close();
    }
}
