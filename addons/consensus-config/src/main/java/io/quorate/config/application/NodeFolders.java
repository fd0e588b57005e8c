package io.quorate.config.application;

import io.quorate.api.NodeId;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigValue;
import io.quorate.config.reader.PlainPath;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.runtime.restore.DataFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The two folders of a member: that of its log, and that of its state machine. */
public record NodeFolders(Reading reading, NodeId self) {

    public Path replica() {
        return reading.isFilledIn(ApplicationKeys.DIRECTORY)
                ? ofNode(reading.text(ApplicationKeys.DIRECTORY))
                : ReplicaKeys.nodeFolder(reading.values(), self).resolve("replica");
    }

    /** Throws the config's error unless the folder is one that lasts as long as the log, and apart from it. */
    public Path state() {
        Path state = ReplicaKeys.nodeFolder(reading.values(), self).resolve("state");
        // The default may be on another disk than the log; and a restore sets aside all that is in the log's folder.
        if (reading.isFilledIn(ApplicationKeys.DIRECTORY)
                && (!reading.isGiven(ReplicaKeys.DATA_DIR)
                        || PlainPath.of(state).startsWith(PlainPath.of(replica())))) {
            ConfigError.refuse(List.of(new ConfigError(
                    reading.origin(ApplicationKeys.DIRECTORY),
                    ApplicationKeys.DIRECTORY,
                    "is only for the log; for the state's folder, set %s to a lasting folder outside %s"
                            .formatted(ReplicaKeys.DATA_DIR, replica()))));
        }
        return state;
    }

    /**
     * Refuses to begin anew while there is a log where a builder would have put it, given the same path. A builder adds
     * no subfolder, and takes a relative path from the working directory.
     */
    void checkOtherLogs() {
        boolean isNamed = reading.isFilledIn(ApplicationKeys.DIRECTORY);
        String key = isNamed ? ApplicationKeys.DIRECTORY : ReplicaKeys.DATA_DIR;
        if (!reading.sources().hasFile() || !reading.areValid(key) || hasLog(replica())) {
            return;
        }
        ConfigValue given = reading.sources().values().get(key);
        String written = given == null ? ReplicaKeys.DATA_DIR_DEFAULT : given.text();
        List<String> subfolders = isNamed ? List.of("") : List.of("", "node-{node}", "{node}");
        Stream.of(reading.text(key), written)
                .flatMap(base -> subfolders.stream().map(name -> PlainPath.of(Path.of(base, name))))
                .filter(other -> hasLog(ofNode(other.toString())))
                .findFirst()
                .ifPresent(other -> reading.mistake(
                        key,
                        "leads to %s, which has no log, but there is one in %s; to go on with it, write directory = '%s' above the first table; otherwise move it away"
                                .formatted(replica(), ofNode(other.toString()), other)));
    }

    private Path ofNode(String path) {
        // A replica never begins anew beside data in a folder that has this very name.
        return Files.exists(Path.of(path))
                ? Path.of(path)
                : Path.of(path.replace(ReplicaKeys.NODE_PLACE, self.toString()));
    }

    private static boolean hasLog(Path folder) {
        try {
            return DataFolders.hasLog(folder);
        } catch (IOException e) {
            // A replica of this user cannot have run there.
            return false;
        }
    }
}
