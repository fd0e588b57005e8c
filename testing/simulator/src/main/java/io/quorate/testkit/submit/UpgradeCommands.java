package io.quorate.testkit.submit;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.TypedAccess;
import io.quorate.api.internal.FutureFailure;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.submit.Releases.Code;
import io.quorate.testkit.submit.Subject.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * The commands of one upgrade. It draws more than the world needs, and passes each through both codecs first. That
 * finds the mistakes which show without a state, among them those that a running group answers only by refusing the
 * command.
 *
 * <p>A command is <em>new</em> if it must wait for the new version, and <em>old</em> otherwise.
 */
final class UpgradeCommands {

    private static final int DRAWN = 1_000;

    /** The share of new commands at old replicas, whose clients are ahead of them. */
    private static final double EARLY_SHARE = 0.2;

    private enum Kind {
        OLD,
        /** New, and the old codec refuses it. */
        NEW,
        /** New, but the old codec decodes it, and so lets it into the log. */
        NEW_BUT_DECODED
    }

    /** Commands that are taken in the order in which they were drawn, again and again. */
    private static final class Supply {
        final List<Bytes> commands = new ArrayList<>();
        int taken;

        Bytes next() {
            return commands.get(taken++ % commands.size());
        }
    }

    private final AbstractTypedStateMachine<?, ?> older;
    private final AbstractTypedStateMachine<?, ?> newer;
    private final Versions versions;
    private final Map<Bytes, Object> values = new HashMap<>();
    private final Map<Bytes, Kind> kinds = new HashMap<>();
    private final Supply oldOnes = new Supply();
    private final Supply newOnes = new Supply();
    private final Supply earlyOnes = new Supply();

    /** The highest version that a new command requires, and one such command. */
    private int highestVersion;

    private Bytes ofHighestVersion = Bytes.EMPTY;

    /** Uses only the codecs and the declarations of the state machines, which may be closed. */
    UpgradeCommands(AbstractTypedStateMachine<?, ?> older, AbstractTypedStateMachine<?, ?> newer) {
        this.older = older;
        this.newer = newer;
        this.versions = Versions.of(older, newer);
    }

    void draw(Upgrade<?, ?> upgrade, Random random) {
        for (int i = 0; i < DRAWN; i++) {
            addOfOldCode(encode(older, upgrade.older().commands().apply(random)));
            addOfNewCode(encode(newer, upgrade.newer().commands().apply(random)));
        }
    }

    // The methods that take a generator tie its type to that of the state machine.
    @SuppressWarnings("unchecked")
    private <C> Bytes encode(AbstractTypedStateMachine<C, ?> machine, Object value) {
        Command command = StateMachineCheck.checked(value, machine.encodeCommand((C) value));
        values.putIfAbsent(command.bytes(), value);
        return command.bytes();
    }

    private void addOfOldCode(Bytes command) {
        requireDecoded(command);
        requireSameVersion(command);
        if (isStable(older, command) && !encodedAgain(newer, command).equals(command)) {
            throw otherBytes(command, command, encodedAgain(newer, command));
        }
        oldOnes.commands.add(command);
    }

    private void addOfNewCode(Bytes command) {
        Kind kind = kinds.computeIfAbsent(command, this::classify);
        (kind == Kind.OLD ? oldOnes : newOnes).commands.add(command);
        if (kind == Kind.NEW_BUT_DECODED) {
            earlyOnes.commands.add(command);
        }
    }

    private Kind classify(Bytes command) {
        requireDecoded(command);
        int required = newer.requiredVersionOf(command);
        if (required > versions.newer()) {
            throw new UpgradeFault(
                    "%s requires version %d, but stateMachineVersion() is %d in the new code, so the group refuses it"
                            .formatted(show(command), required, versions.newer()),
                    "Raise stateMachineVersion() to " + required);
        }
        Optional<Throwable> refusal = refusalOf(older, command);
        if (refusal.isPresent()) {
            // A group without versions holds back what may set a timer, as if that required version 1.
            int awaited = Math.max(required, versions.hasRisen() && newer.requiresTimers(command) ? 1 : 0);
            if (awaited <= versions.older()) {
                throw new UpgradeFault(
                        show(command) + " requires no new version, but the old code cannot decode it",
                        versions.remedy(declareVersion() + ". If it uses nothing new, encode it as the old code does"),
                        refusal.get());
            }
            noteVersion(command, awaited);
            return Kind.NEW;
        }
        // Version 1 holds back no command that has entered at an old replica.
        if (required > Math.max(1, versions.older())) {
            noteVersion(command, required);
            return Kind.NEW_BUT_DECODED;
        }
        requireSameBytes(command);
        requireSameVersion(command);
        return Kind.OLD;
    }

    private void noteVersion(Bytes command, int version) {
        if (version > highestVersion) {
            highestVersion = version;
            ofHighestVersion = command;
        }
    }

    private String declareVersion() {
        return "let the command require version %1$d, with @Since(%1$d) or in versionRequiredBy"
                .formatted(versions.next());
    }

    private void requireDecoded(Bytes command) {
        Optional<Throwable> refusal = refusalOf(newer, command);
        if (refusal.isPresent()) {
            throw new UpgradeFault(
                    "the new code cannot decode " + show(command) + ", so it cannot replay a log that has it",
                    "Keep every kind and field of the old commands, and let their constructors accept all that they did, with new components unset",
                    refusal.get());
        }
    }

    private void requireSameVersion(Bytes command) {
        if (newer.requiredVersionOf(command) > Math.max(1, older.requiredVersionOf(command))) {
            throw raisedVersion(command);
        }
    }

    private void requireSameBytes(Bytes command) {
        if (isPartlyDropped(command)) {
            throw lenientCodec(command, versions.remedy(refuseUnknown() + ". Also " + declareVersion()));
        }
        if (isStable(newer, command) && !encodedAgain(older, command).equals(command)) {
            throw otherBytes(command, encodedAgain(older, command), command);
        }
    }

    /** Whether the new code no longer gets the command back, once the old codec has read and written it. */
    private boolean isPartlyDropped(Bytes command) {
        Bytes ofOld = encodedAgain(older, command);
        return !ofOld.equals(command)
                && isStable(newer, command)
                && refusalOf(newer, ofOld).isEmpty()
                && !encodedAgain(newer, ofOld).equals(command);
    }

    /** Why the old code has applied a new command, which it should have rejected. */
    UpgradeFault appliedEarly(Bytes command) {
        return isPartlyDropped(command)
                ? lenientCodec(command, "To prevent that, " + refuseUnknown())
                : raisedVersion(command);
    }

    private static String refuseUnknown() {
        return "put what is new into a kind of command that the old code refuses, or first roll out a codec that refuses what it does not know";
    }

    private UpgradeFault lenientCodec(Bytes command, String remedy) {
        return new UpgradeFault(
                "the old codec drops a part of %s, and reads it as %s, so old and new replicas would apply different commands"
                        .formatted(
                                show(command),
                                StateFields.show(TypedAccess.commandsOf(older).decode(command))),
                remedy);
    }

    private UpgradeFault raisedVersion(Bytes command) {
        return new UpgradeFault(
                "the old code accepts %s, although the new code requires version %d for it, so old and new replicas would diverge"
                        .formatted(show(command), newer.requiredVersionOf(command)),
                "Never raise the version that an old command requires, as a constructor does that gives a component with @Since a default. If the command has a field that the old code ignores, "
                        + refuseUnknown());
    }

    private UpgradeFault otherBytes(Bytes command, Bytes ofOld, Bytes ofNew) {
        return new UpgradeFault(
                "the new code encodes %s as %s, so a retry with an idempotency key would count as another command"
                        .formatted(show(command), StateFields.contrast(ofNew, ofOld)),
                "Keep the bytes of old commands, and leave out a new field that is not set");
    }

    /** Whether a codec writes what it has read. Otherwise its bytes say nothing about the other codec. */
    private static boolean isStable(AbstractTypedStateMachine<?, ?> machine, Bytes command) {
        return encodedAgain(machine, command).equals(command);
    }

    private static <C> Bytes encodedAgain(AbstractTypedStateMachine<C, ?> machine, Bytes command) {
        Codec<C> codec = TypedAccess.commandsOf(machine);
        return codec.encode(codec.decode(command));
    }

    /** As in a running group, even an {@link Error} of a codec only refuses its command. */
    private static Optional<Throwable> refusalOf(AbstractTypedStateMachine<?, ?> machine, Bytes command) {
        try {
            machine.requiredVersionOf(command);
            return Optional.empty();
        } catch (Throwable e) {
            return Optional.of(FutureFailure.of(e));
        }
    }

    /** A command that puts no new version into use, for a replica that runs {@code code}. */
    Bytes nextBeforeNewVersion(Code code, SimRandom random) {
        boolean isEarly = code == Code.OLD && !earlyOnes.commands.isEmpty() && random.chance(EARLY_SHARE);
        return (isEarly ? earlyOnes : oldOnes).next();
    }

    /** Any command, for a group whose replicas are all upgraded. */
    Bytes next(int versionInUse, SimRandom random) {
        if (newOnes.commands.isEmpty() || random.chance(0.5)) {
            return oldOnes.next();
        }
        return versionInUse < highestVersion && random.chance(0.5) ? ofHighestVersion : newOnes.next();
    }

    Versions versions() {
        return versions;
    }

    /** The highest version that a new command requires; 0 if none was drawn. */
    int highestVersion() {
        return highestVersion;
    }

    boolean isNew(Bytes command) {
        return kinds.getOrDefault(command, Kind.OLD) != Kind.OLD;
    }

    String show(Bytes command) {
        return "the command " + StateFields.show(values.getOrDefault(command, command));
    }
}
