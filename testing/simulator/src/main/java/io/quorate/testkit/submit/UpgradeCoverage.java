package io.quorate.testkit.submit;

import java.util.Optional;

/** What the worlds of an {@link UpgradeCheck} have exercised together, so that one which has seen nothing fails. */
final class UpgradeCoverage {

    private static final class Outcomes {
        boolean hasSuccess;
        String lastRejection = "none has reached the log";

        void add(Optional<String> rejection) {
            hasSuccess |= rejection.isEmpty();
            lastRejection = rejection.map(text -> "the last one was " + text).orElse(lastRejection);
        }
    }

    private final Outcomes compared = new Outcomes();
    private final Outcomes ofNewVersion = new Outcomes();
    private int newVersion;
    private int oldVersion;
    private int highestRequired;

    void onDrawn(UpgradeCommands commands) {
        oldVersion = commands.versions().older();
        newVersion = commands.versions().newer();
        highestRequired = Math.max(highestRequired, commands.highestVersion());
    }

    /** Called when both classes have applied an old command. */
    void onComparedCommand(Optional<String> rejection) {
        compared.add(rejection);
    }

    /** Called when the new code has applied a command of its version. */
    void onNewCommand(Optional<String> rejection) {
        ofNewVersion.add(rejection);
    }

    /** @param expectsNewCommands whether a version that has risen must have a command */
    void check(boolean expectsNewCommands) {
        if (!compared.hasSuccess) {
            throw new UpgradeFault(
                    "no command has succeeded while old and new code ran together; " + compared.lastRejection,
                    "Let the old generator draw commands that the old code accepts");
        }
        // Version 1 comes into use without a command.
        if (expectsNewCommands && newVersion > Math.max(1, oldVersion) && highestRequired < newVersion) {
            throw new UpgradeFault(
                    "stateMachineVersion() has risen to %d, but no drawn command requires that version, so it has never come into use"
                            .formatted(newVersion),
                    "Let the new generator draw such a command, or call withoutNewCommands() if the version has none");
        }
        if (highestRequired > 0 && !ofNewVersion.hasSuccess) {
            throw new UpgradeFault(
                    "no command of the new version has succeeded; " + ofNewVersion.lastRejection,
                    "Let the new generator draw new commands that the new code accepts");
        }
    }
}
