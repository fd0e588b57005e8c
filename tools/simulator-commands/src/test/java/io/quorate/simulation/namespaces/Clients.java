package io.quorate.simulation.namespaces;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.server.replica.KvReplica;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The clients of one name, be it {@code default} or that of further namespaces. They know nothing of a deletion: the
 * versions that they see, and so their sessions, never repeat.
 */
final class Clients {
    private static final String FAMILY = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final int PADDING_MAX = 1_700;

    private final NamespaceWorld world;
    private final String name;

    /** The keys of the acknowledged writes, by group. */
    private final Map<Integer, List<Bytes>> acknowledged = new TreeMap<>();

    private long newestVersion;
    private long writes;

    Clients(NamespaceWorld world, String name) {
        this.world = world;
        this.name = name;
    }

    /** Makes a random request. Every other group has pauses, in which it may sleep. */
    void use(KvReplica replica, SimHost host, SimRandom random) {
        if (!random.chance(replica.home().group() % 2 == 1 ? 0.6 : 0.03)) {
            return;
        }
        if (replica.engine().status().leading() && random.chance(0.8)) {
            write(replica, host, random.chance(0.2) ? random.below(PADDING_MAX) : 0);
        } else if (random.chance(0.3)) {
            read(replica, host, random.chance(0.5) ? ReadMode.LEASE : ReadMode.LINEARIZABLE);
        }
    }

    void write(KvReplica replica, SimHost host, int padding) {
        int group = replica.home().group();
        long floor = newestVersion;
        NamespaceWorld.Stage begun = world.stage();
        // The large values share a key, which keeps the state small.
        Bytes key = Bytes.utf8(padding > 0 ? "large" : "key-" + ++writes);
        KvOperation put = new KvOperation.Put(FAMILY, key, Bytes.utf8(" ".repeat(padding)));
        replica.group()
                .database()
                .execute(new KvCommand.Write(put), Optional.empty())
                .thenAccept(version -> {
                    if (!host.isDead()) {
                        see(host, "acknowledges", version, floor + 1);
                        acknowledged
                                .computeIfAbsent(group, absent -> new ArrayList<>())
                                .add(key);
                        world.onWritten(group, begun);
                    }
                });
    }

    private void read(KvReplica replica, SimHost host, ReadMode mode) {
        long floor = newestVersion;
        replica.group().database().readVersion(mode).thenAccept(version -> see(host, "reads", version, floor));
    }

    private void see(SimHost host, String what, long version, long least) {
        if (version < least) {
            host.fail("node %s %s version %d of %s, after a client has seen %d"
                    .formatted(host.id(), what, version, name, newestVersion));
        }
        newestVersion = Math.max(newestVersion, version);
    }

    int acknowledgedIn(int group) {
        return acknowledged.getOrDefault(group, List.of()).size();
    }

    /** Whether a replica has every write that its group has acknowledged. */
    boolean areStoredIn(KvReplica replica) {
        return acknowledged.getOrDefault(replica.home().group(), List.of()).stream()
                .allMatch(key -> replica.versions().get(FAMILY, key).isPresent());
    }
}
