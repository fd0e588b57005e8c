package io.quorate.simulation.namespaces;

import io.quorate.api.Bytes;
import io.quorate.api.internal.DurableFiles;
import io.quorate.server.config.NodeConfig;
import io.quorate.testkit.sim.SimDisk;
import io.quorate.testkit.sim.SimHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node's files for namespaces: the log on its simulated disk, and the small ones in a real folder. */
final class NodeFolder {
    /** What an operator does to the files while their node is down. */
    enum Act {
        WIPE,
        WIPE_LOG,
        COPY,
        /** The folder of the namespaces goes back to the copy. */
        PUT_BACK,
        /** The node's own record of that folder goes back too. */
        PUT_ALL_BACK,
        /** The folder is absent for one boot. */
        UNMOUNT,
        GIVE_UP
    }

    private record Copy(SimDisk.Image log, Map<Path, Bytes> files) {}

    private static final Copy EMPTY = new Copy(SimDisk.Image.EMPTY, Map.of());

    final Path path;

    /** The groups that the node has begun to join, and not opened since. */
    final Set<Integer> reserved = new TreeSet<>();

    private final Path replicas;
    private @Nullable Copy copy;
    private @Nullable Copy unmounted;
    private boolean isHarmed;
    private boolean isOutdated;
    private boolean isGivenUp;

    NodeFolder(Path path) {
        this.path = path;
        this.replicas = path.resolve(NodeConfig.NAMESPACES_FOLDER);
    }

    /** Whether the node has recorded a log. */
    boolean isUsed() {
        try {
            Path identity = path.resolve("namespaces-log");
            return Files.exists(identity) && !Files.readString(identity).startsWith("none");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasCopy() {
        return copy != null;
    }

    boolean isUnmounted() {
        return unmounted != null;
    }

    /** Whether its log is lost, and not replaced yet. */
    boolean isHarmed() {
        return isHarmed;
    }

    /** Whether it is an old copy. */
    boolean isOutdated() {
        return isOutdated;
    }

    /** Whether its node never runs a namespace again. */
    boolean isGivenUp() {
        return isGivenUp;
    }

    void mount(SimHost host) throws IOException {
        if (unmounted != null) {
            replace(unmounted, replicas, host);
            unmounted = null;
        }
        // A node saves its catalog only beside a log.
        Files.createDirectories(path.resolve(NodeConfig.CONSENSUS_FOLDER).resolve("simulated"));
    }

    /** Returns whether the act destroys the node's replicas. */
    boolean suffer(Act act, SimHost host) throws IOException {
        host.log("its folder suffers " + act);
        switch (act) {
            case WIPE -> replace(EMPTY, replicas, host);
            case WIPE_LOG -> host.replaceFolder(SimDisk.Image.EMPTY);
            case COPY -> copy = takeCopy(host);
            case PUT_BACK -> replace(Objects.requireNonNull(copy), replicas, host);
            case PUT_ALL_BACK -> {
                replace(Objects.requireNonNull(copy), path, host);
                mount(host);
            }
            case UNMOUNT -> {
                unmounted = takeCopy(host);
                replace(EMPTY, replicas, host);
            }
            case GIVE_UP -> isGivenUp = true;
        }
        if (act == Act.COPY || act == Act.UNMOUNT) {
            return false;
        }
        reserved.clear();
        isHarmed = true;
        isOutdated = act == Act.PUT_BACK || act == Act.PUT_ALL_BACK;
        return true;
    }

    /** The log goes at the next boot, since only then may a simulated disk be replaced. */
    void setAside() throws IOException {
        DurableFiles.deleteTree(replicas);
        unmounted = EMPTY;
        reserved.clear();
        isHarmed = false;
        isOutdated = false;
    }

    private Copy takeCopy(SimHost host) throws IOException {
        Map<Path, Bytes> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(path)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Bytes.wrap(Files.readAllBytes(file)));
            }
        }
        return new Copy(host.copyFolder(), files);
    }

    private static void replace(Copy next, Path within, SimHost host) throws IOException {
        host.replaceFolder(next.log());
        DurableFiles.deleteTree(within);
        for (Map.Entry<Path, Bytes> file : next.files().entrySet()) {
            if (file.getKey().startsWith(within)) {
                Files.createDirectories(file.getKey().getParent());
                Files.write(file.getKey(), file.getValue().toByteArray());
            }
        }
    }
}
