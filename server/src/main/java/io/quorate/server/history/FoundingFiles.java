package io.quorate.server.history;

import io.quorate.api.FoundingRule;
import io.quorate.api.Providers;
import io.quorate.api.internal.DurableFiles;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The two files that change when a node founds a cluster. The <em>request</em>, in the node's folder, lets it found
 * once with a majority. The <em>marker</em>, outside the data, keeps it from founding again by itself when all data is
 * gone.
 */
public record FoundingFiles(NodeConfig config) {

    private static final String REQUEST = "found";

    private Path requestFile() {
        return config.dataDirectory().resolve(REQUEST);
    }

    /** Asks the node to found a cluster, now or at its next start. Returns the file. */
    public Path request() throws IOException {
        DurableFiles.createDirectories(config.dataDirectory());
        DurableFiles.write(requestFile(), "");
        return requestFile();
    }

    /** Whether there is a request. It is deleted, so that it counts for this run of the node only. */
    boolean takeRequest() throws IOException {
        boolean isRequested = Files.exists(requestFile());
        if (isRequested) {
            DurableFiles.delete(requestFile());
        }
        return isRequested;
    }

    /** The marker, if it says that a cluster with this name was founded. */
    Optional<Path> marker() {
        return config.foundedFile().filter(this::namesThisCluster);
    }

    private boolean namesThisCluster(Path marker) {
        try {
            return Files.readString(marker).strip().equals(config.cluster().name());
        } catch (IOException e) {
            return !Files.notExists(marker);
        }
    }

    /**
     * The rule for this start. A node that cannot write the marker cannot tell a new cluster from one that has lost all
     * data, and so waits for a request too.
     *
     * @param isEmpty whether the node's storage is new, and was not restored
     */
    public FoundingRule rule(boolean isEmpty) {
        boolean mayHaveLostAll = isEmpty
                && keepsData()
                && (marker().isPresent() || unwritableMarker().isPresent());
        return mayHaveLostAll ? FoundingRule.MANUAL : config.founding();
    }

    private Optional<Path> unwritableMarker() {
        return config.foundedFile()
                .map(Path::toAbsolutePath)
                .filter(file -> !Files.isWritable(Files.exists(file) ? file : file.getParent()));
    }

    private boolean keepsData() {
        return Providers.storages().named(config.storage()).survivesProcess();
    }

    /** Says why the marker holds the node back, as the end of a clause; empty if it does not. */
    String markerClause() {
        return marker().map(", although %s says that the cluster was bootstrapped"::formatted)
                .or(() -> unwritableMarker()
                        .map(
                                ", since it cannot write %s (cluster.founded_file), and so cannot tell whether the cluster is new"
                                        ::formatted))
                .orElse("");
    }

    /** What to do about a node that waits to found a cluster. */
    String remedy() {
        return "if the cluster has had data, bring that back or restore a backup; only to bootstrap"
                + " an empty one, run 'quorate cluster found --node %s' with its --config or --dir"
                        .formatted(config.self());
    }

    /** Writes the marker. Call it once the node has a history. */
    void markFounded() throws IOException {
        Optional<Path> marker = config.foundedFile();
        if (marker.isPresent()
                && keepsData()
                && marker().isEmpty()
                && unwritableMarker().isEmpty()) {
            // Not an atomic write, since nodes on one machine would share its temporary file. The
            // next start mends what a crash has left.
            Files.writeString(marker.get(), config.cluster().name() + "\n");
        }
    }
}
