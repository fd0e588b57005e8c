package io.quorate.backup.archive;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How far a group had got at a time, by its leader's word. It tells a log that ends because the group was idle from one
 * that has lost its end.
 *
 * <p>Each node keeps replacing one object in its groups' {@link #homeOf home}, with a line for each group: the history,
 * both positions, the time, the engine, and the SHA-256 of these.
 *
 * @param position that of the group's last command; 0 if it has had none
 * @param stored how far the leader has seen the archive reach
 */
public record Heartbeat(ArchiveId archive, long position, long stored, long timeMillis, String engine) {
    private static final String FOLDER = "heartbeats/";
    private static final int BYTES_MAX = 32 << 20;
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,18}) (\\d{1,18}) (\\d{1,15}) (\\S+) \\w+");
    private static final Pattern FURTHER_GROUP = Pattern.compile("-group-[1-9].*");

    /**
     * The archive with another's heartbeats. A namespace's history is that of {@code default}, then {@code _} and more.
     * That of an application's group is the node's, then {@code -group-}, its number and more. A node need not have a
     * group 0, so the others share a home without backups.
     */
    public static ArchiveId homeOf(ArchiveId archive) {
        String history = archive.history().split("_", 2)[0];
        return new ArchiveId(archive.cluster(), FURTHER_GROUP.matcher(history).replaceFirst("-groups"));
    }

    /** Replaces those of a node. */
    public static void putAll(Archive home, NodeId node, Collection<Heartbeat> heartbeats) throws IOException {
        String text = heartbeats.stream().map(each -> each.line() + "\n").collect(Collectors.joining());
        home.store().put(home.id().nameOf(FOLDER + node + ".txt"), text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The furthest intact one of an archive, which need not exist. A deposed leader's may be later, but not further.
     */
    public static Optional<Heartbeat> lastOf(Archive archive) throws IOException {
        List<String> names = new ArrayList<>();
        archive.store().list(homeOf(archive.id()).nameOf(FOLDER), "", entry -> names.add(entry.name()));
        List<Heartbeat> found = new ArrayList<>();
        for (String name : names) {
            new String(archive.store().get(name, BYTES_MAX), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(line -> parse(archive.id(), line).ifPresent(found::add));
        }
        return found.stream()
                .max(Comparator.comparingLong(Heartbeat::position).thenComparingLong(Heartbeat::timeMillis));
    }

    private static Optional<Heartbeat> parse(ArchiveId archive, String line) {
        return Optional.of(LINE.matcher(line))
                .filter(fields -> fields.matches() && fields.group(1).equals(archive.history()))
                .map(fields -> new Heartbeat(
                        archive,
                        Long.parseLong(fields.group(2)),
                        Long.parseLong(fields.group(3)),
                        Long.parseLong(fields.group(4)),
                        fields.group(5)))
                .filter(parsed -> parsed.line().equals(line));
    }

    private String line() {
        String fields = archive.history() + " " + position + " " + stored + " " + timeMillis + " " + engine;
        return fields + " " + Sha256.of(fields.getBytes(StandardCharsets.UTF_8));
    }
}
