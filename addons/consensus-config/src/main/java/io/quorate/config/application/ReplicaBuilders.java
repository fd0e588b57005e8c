package io.quorate.config.application;

import io.quorate.api.EngineLimits;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.NodeLimits;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNode;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportLimits;
import io.quorate.config.reader.BackupTable;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.TransportChangeTable;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.replica.HostedReplicaRuntime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Turns a config without mistakes into the builder of one member. */
public final class ReplicaBuilders {

    private final Reading reading;
    private final ReplicaPorts ports;
    private final Settings typed;
    private final List<Member> members;
    private final MemberTables.Entry self;

    ReplicaBuilders(Reading reading, ReplicaPorts ports, List<MemberTables.Entry> entries, MemberTables.Entry self) {
        this.reading = reading;
        this.ports = ports;
        this.typed = reading.typed();
        this.self = self;
        // A client port tells its own address, so the group does not keep one that could grow stale.
        this.members = entries.stream()
                .map(MemberTables.Entry::member)
                .map(member -> new Member(member.id(), member.address(), "", member.role()))
                .toList();
    }

    public NodeId self() {
        return self.id();
    }

    public NodeFolders folders() {
        return new NodeFolders(reading, self());
    }

    public ReplicaBuilder replica(StateMachine stateMachine) {
        String engine = reading.text(Part.ENGINE.key());
        ReplicaBuilder builder = Replica.builder(self(), members, folders().replica(), stateMachine)
                .cluster(reading.text(ReplicaKeys.CLUSTER))
                .founding(ReplicaKeys.founding(reading.values()))
                .engine(engine, engineSettings(engine))
                .engineFactory(new SwitchableEngineFactory(Engines.onClassPath(this::engineSettings)))
                .transport(reading.text(Part.TRANSPORT.key()), settings(Part.TRANSPORT))
                .storage(reading.text(Part.STORAGE.key()), settings(Part.STORAGE))
                .digestInterval(typed.duration(ApplicationKeys.DIGEST_INTERVAL))
                .limits(engineLimits())
                .limits(transportLimits(TransportLimits.DEFAULT.queueEnvelopesMax()))
                .limits(submitLimits());
        open(Port.ADMIN, builder::admin);
        open(Port.CLIENT, builder::clientPort);
        backups().ifPresent(builder::backups);
        TransportChangeTable.of(reading.values()).ifPresent(builder::transportChange);
        return builder;
    }

    /** The given settings that only a node with many groups has. */
    public List<String> groupSettings() {
        return reading.givenBelow(ApplicationKeys.GROUPS);
    }

    /** What keeps a node with many groups from starting with this config. */
    public List<ConfigError> nodeMistakes() {
        String key = Part.STORAGE.key();
        return reading.text(key).equals("wal")
                ? List.of()
                : List.of(new ConfigError(reading.origin(key), key, "must be 'wal' for a node with many groups"));
    }

    /** Call it only if there are no {@link #nodeMistakes}. */
    public ReplicaNodeBuilder node() {
        ReplicaNodeBuilder builder = ReplicaNode.builder(
                        self(), members, folders().replica())
                .cluster(reading.text(ReplicaKeys.CLUSTER))
                .founding(ReplicaKeys.founding(reading.values()))
                .engine(reading.text(Part.ENGINE.key()))
                .transport(reading.text(Part.TRANSPORT.key()), settings(Part.TRANSPORT))
                .storageSettings(settings(Part.STORAGE))
                .digestInterval(typed.duration(ApplicationKeys.DIGEST_INTERVAL))
                .balanceLeaders(typed.bool(ApplicationKeys.BALANCE_LEADERS))
                .limits(engineLimits())
                .limits(transportLimits(HostedReplicaRuntime.NODE_QUEUE_ENVELOPES))
                .limits(submitLimits())
                .limits(nodeLimits());
        for (String engine : reading.schema().providers(Part.ENGINE).names()) {
            Map<String, String> given = engineSettings(engine);
            if (!given.isEmpty()) {
                builder.engineSettings(engine, given);
            }
        }
        open(Port.ADMIN, builder::admin);
        open(Port.CLIENT, builder::clientPort);
        backups().ifPresent(builder::backups);
        TransportChangeTable.of(reading.values()).ifPresent(builder::transportChange);
        return builder;
    }

    /** Only the given ones, since a group may have stored values for the others. */
    private Map<String, String> engineSettings(String engine) {
        String prefix = Part.ENGINE.prefix() + engine + ".";
        return reading.givenBelow(prefix).stream()
                .collect(Collectors.toMap(key -> key.substring(prefix.length()), reading::text));
    }

    private Map<String, String> settings(Part part) {
        return part.given(reading.schema().providers(part).named(reading.text(part.key())), reading.values());
    }

    private void open(Port port, BiConsumer<String, Map<String, String>> builder) {
        String address = port.listening(reading, self);
        if (!address.isEmpty()) {
            builder.accept(address, ports.settings(port, self));
        }
    }

    private Optional<Map<String, String>> backups() {
        return BackupTable.location(reading.values()).map(_ -> BackupTable.given(reading.values()));
    }

    private EngineLimits engineLimits() {
        return ReplicaKeys.engineLimits(typed, typed.size(ReplicaKeys.COMMAND_BYTES));
    }

    private TransportLimits transportLimits(int usualEnvelopes) {
        return new TransportLimits(
                Math.toIntExact(typed.size(ApplicationKeys.PAYLOAD_BYTES)),
                reading.isGiven(ApplicationKeys.QUEUE_ENVELOPES)
                        ? Math.toIntExact(typed.number(ApplicationKeys.QUEUE_ENVELOPES))
                        : usualEnvelopes,
                typed.size(ApplicationKeys.QUEUE_BYTES));
    }

    private SubmitLimits submitLimits() {
        return new SubmitLimits(
                typed.duration(ApplicationKeys.SUBMIT_TIMEOUT),
                typed.duration(ApplicationKeys.KEY_LIFETIME),
                Math.toIntExact(typed.number(ApplicationKeys.KEYS_MAX)));
    }

    private NodeLimits nodeLimits() {
        long requests = typed.size(ApplicationKeys.REQUEST_BYTES);
        long log = typed.size(ApplicationKeys.LOG_BYTES);
        return new NodeLimits(
                requests > 0
                        ? requests
                        : Math.max(NodeLimits.DEFAULT.requestBytesMax(), 4 * typed.size(ReplicaKeys.COMMAND_BYTES)),
                log > 0 ? log : NodeLimits.DEFAULT.logBytesMax(),
                Math.toIntExact(typed.number(ApplicationKeys.APPLY_THREADS)),
                typed.duration(ApplicationKeys.SILENCE_TIMEOUT));
    }
}
