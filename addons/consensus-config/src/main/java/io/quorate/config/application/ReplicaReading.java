package io.quorate.config.application;

import io.quorate.api.CertificateValidity;
import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.ConfigValue;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.PeerPort;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaChecks;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.UnusedSettings;
import io.quorate.support.DigestInterval;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and checks the config of an application's replicas. The constructor checks what holds for all members;
 * {@link #checkOwnNode} or {@link #checkAllNodes} does the rest.
 */
public final class ReplicaReading {

    /** More than what a message adds to a command. */
    private static final int COMMAND_OVERHEAD_BYTES = 64 << 10;

    private final Reading reading;
    private final ReplicaChecks shared;
    private final TlsTable tls;
    private final ReplicaPorts ports;
    private final MemberTables members;

    /** @param sources have a {@link ReplicaSchema} */
    public ReplicaReading(ConfigSources sources) {
        this.reading = new Reading(sources);
        this.shared = new ReplicaChecks(reading);
        this.tls = TlsTable.read(reading);
        this.ports = new ReplicaPorts(reading, tls);
        reading.defaultPath(ReplicaKeys.DATA_DIR, reading.text(ReplicaKeys.DATA_DIR));
        shared.checkNames();
        this.members = ApplicationSchema.readMembers(reading, shared::addressProblem);
        inheritTls();
        ports.inherit();
        checkMembers();
        reading.schema().parts().forEach(part -> shared.checkSettings(part, members));
        shared.warnOfOtherEngines();
        checkChange();
        checkBackups();
        checkLimits();
    }

    private void inheritTls() {
        if (reading.isTrue(ApplicationKeys.TLS_ENABLED)) {
            inheritTls(Part.TRANSPORT.key(), Part.TRANSPORT.prefix());
        }
        if (isChanging() && tls.isOnFor(ApplicationKeys.CHANGE_TLS)) {
            inheritTls(ReplicaKeys.CHANGE_TO, ReplicaKeys.CHANGE);
        }
    }

    /**
     * Gives the files of {@code [tls]} to the transport that {@code key} names, unless it has a certificate of its own.
     */
    private void inheritTls(String key, String tables) {
        String prefix = tables + reading.text(key) + ".";
        if (!reading.values().containsKey(prefix + "tls_certificate")) {
            Providers.transports()
                    .find(reading.text(key))
                    .filter(TransportProvider::crossesProcesses)
                    .ifPresent(plain ->
                            reading.mistake(key, "is '" + plain.name() + "', which has no TLS, but TLS is on"));
        } else if (tls.lendCertificate(prefix)) {
            tls.lendTrust(prefix);
        }
    }

    private boolean isChanging() {
        return !reading.text(ReplicaKeys.CHANGE_STEP).equals("0");
    }

    private void checkMembers() {
        if (!members.isComplete()) {
            return;
        }
        if (!members.entries().isEmpty()) {
            members.checkVoters();
            ports.checkOverriddenTables();
            ports.checkAddressesExist(members.entries());
        } else if (reading.sources().isComplete()) {
            reading.mistake(ReplicaKeys.MEMBERS, "is missing; list the addresses of all replicas, such as host1:7100");
        }
    }

    private void checkChange() {
        if (!reading.isGiven(ReplicaKeys.CHANGE_STEP)
                && !reading.givenBelow(ReplicaKeys.CHANGE).isEmpty()) {
            reading.mistake(ReplicaKeys.CHANGE_STEP, "is missing; set it to 1 or 2, or to 0 for no change");
        }
        shared.checkTransportChange(members);
        if (isChanging() || PeerPort.of(reading.values(), "").stream().noneMatch(PeerPort::isUnprotected)) {
            return;
        }
        // Choosing another transport must not turn TLS off unnoticed.
        for (String key : reading.givenBelow(Part.TRANSPORT.prefix())) {
            if (key.endsWith(".tls_certificate") && !reading.text(key).isEmpty()) {
                reading.mistake(
                        key,
                        "has no effect, so the transport '%s' would have no TLS; name the file in %s, which counts for every transport"
                                .formatted(reading.text(Part.TRANSPORT.key()), ApplicationKeys.TLS_CERTIFICATE));
            }
        }
    }

    /** An empty folder or URL turns backups off, as a profile or a test may need to. */
    private void checkBackups() {
        String folder = ReplicaKeys.BACKUP + "folder";
        if (!reading.givenBelow(ReplicaKeys.BACKUP).isEmpty()
                && !reading.isGiven(folder)
                && !reading.isGiven(ReplicaKeys.BACKUP + "url")) {
            reading.mistake(folder, "or backup.url is missing; without one, there are no backups");
        }
        shared.checkBackups(
                reading.text(ApplicationKeys.DIRECTORY).isEmpty() ? ReplicaKeys.DATA_DIR : ApplicationKeys.DIRECTORY);
    }

    private void checkLimits() {
        shared.checkPendingBytes();
        long payload = reading.typed().size(ReplicaKeys.COMMAND_BYTES) + COMMAND_OVERHEAD_BYTES;
        if (reading.typed().size(ApplicationKeys.PAYLOAD_BYTES) < payload) {
            if (reading.isGiven(ApplicationKeys.PAYLOAD_BYTES)) {
                reading.mistake(
                        ApplicationKeys.PAYLOAD_BYTES,
                        "must be at least %d for the largest command; raise it, or lower %s"
                                .formatted(payload, ReplicaKeys.COMMAND_BYTES));
            } else {
                reading.derive(ApplicationKeys.PAYLOAD_BYTES, Long.toString(payload));
            }
        }
        shared.requireAtLeast(ApplicationKeys.QUEUE_BYTES, ApplicationKeys.PAYLOAD_BYTES);
        Settings typed = reading.typed();
        Duration digests = typed.duration(ApplicationKeys.DIGEST_INTERVAL);
        if (!digests.isZero() && digests.compareTo(DigestInterval.MIN) < 0) {
            reading.mistake(ApplicationKeys.DIGEST_INTERVAL, "must be at least 5s, or 0s for none");
        }
        long requests = typed.size(ApplicationKeys.REQUEST_BYTES);
        if (requests > 0 && requests / 4 < typed.size(ReplicaKeys.COMMAND_BYTES)) {
            reading.mistake(ApplicationKeys.REQUEST_BYTES, "must be at least four times " + ReplicaKeys.COMMAND_BYTES);
        }
    }

    /** Whether the config says which member this process is. */
    public boolean namesNode() {
        return !reading.text(ApplicationKeys.NODE).isBlank();
    }

    /**
     * Checks the ports and files of the member that this process is.
     *
     * @return what it starts with; empty if there are {@link #mistakes}
     */
    public Optional<ReplicaBuilders> checkOwnNode() {
        Optional<MemberTables.Entry> self = self();
        if (self.isPresent()) {
            checkNode(self.get(), true);
            new NodeFolders(reading, self.get().id()).checkOtherLogs();
        }
        return self.filter(_ -> mistakes().isEmpty())
                .map(member -> new ReplicaBuilders(reading, ports, members.entries(), member));
    }

    private Optional<MemberTables.Entry> self() {
        List<MemberTables.Entry> all = members.entries();
        String node = TypedText.stripped(reading.text(ApplicationKeys.NODE));
        Optional<MemberTables.Entry> self = all.stream()
                .filter(member ->
                        node.isEmpty() ? all.size() == 1 && members.isComplete() : node.matches("0*" + member.id()))
                .findFirst();
        if (self.isEmpty() && members.isComplete() && !all.isEmpty()) {
            String ids = all.stream().map(member -> member.id().toString()).collect(Collectors.joining(", "));
            String how = reading.sources().hasFile() ? ", with QUORATE_NODE or -Dquorate.node" : "";
            reading.mistake(
                    ApplicationKeys.NODE,
                    node.isEmpty()
                            ? "is missing; set it to this process's ID, one of " + ids + how
                            : "is '" + node + "', which is not a member; set it to one of " + ids);
        }
        return self;
    }

    /** Checks the ports of all members, without requiring their files, which only their own machines have. */
    public void checkAllNodes() {
        Map<List<String>, NodeId> listeners = new HashMap<>();
        for (MemberTables.Entry member : members.entries()) {
            checkNode(member, false);
            String host = member.text("address").replaceFirst(":\\d+$", "");
            ports.addresses(member).forEach((key, address) -> {
                NodeId first = listeners.putIfAbsent(List.of(host, address), member.id());
                if (first != null && !first.equals(member.id()) && !address.endsWith(":0")) {
                    reading.mistake(
                            key,
                            "'%s' is taken by member %s on the same host; give each its own port, as in 730{node}"
                                    .formatted(address, first));
                }
            });
        }
    }

    /** The mistakes that there would be if a member had to use its files on this machine. Adds none to this reading. */
    public List<ConfigError> mistakesWithFilesOf(NodeId node) {
        ReplicaReading trial = new ReplicaReading(reading.sources());
        for (MemberTables.Entry member : trial.members()) {
            if (member.id().equals(node)) {
                trial.checkNode(member, true);
            }
        }
        return trial.mistakes();
    }

    private void checkNode(MemberTables.Entry member, boolean readsFiles) {
        List<SettingProblem> problems = new ArrayList<>(ports.problems(member, readsFiles));
        List<CertificateValidity> certificates = new ArrayList<>(ports.certificates(member));
        Map<String, String> addresses = new LinkedHashMap<>();
        if (reading.isValidBelow("transport") && reading.isValidBelow("tls.")) {
            for (PeerPort port : PeerPort.of(reading.values(), member.text("address"))) {
                String remedy = (port.prefix().startsWith(ReplicaKeys.CHANGE)
                                ? ApplicationKeys.CHANGE_TLS
                                : ApplicationKeys.TLS_ENABLED)
                        + " = true";
                port.exposure(true, remedy).ifPresent(problems::add);
                port.exposure(false, remedy).ifPresent(problem -> reading.warn(problem.toString()));
                port.listening().ifPresent(address -> addresses.put(port.key(), address.toString()));
                if (reading.areValid(ReplicaKeys.CLUSTER)) {
                    ClusterId cluster = new ClusterId(reading.text(ReplicaKeys.CLUSTER));
                    certificates.addAll(port.certificates(cluster, member.id()));
                    reading.mistakes(port.prefix(), readsFiles ? port.fileProblems(cluster, member.id()) : List.of());
                }
            }
        }
        for (CertificateValidity certificate : certificates) {
            certificate.problem(Instant.now()).ifPresent(reading::warn);
        }
        addresses.putAll(ports.addresses(member));
        problems.addAll(PeerPort.collisions(addresses));
        for (SettingProblem problem : problems) {
            ConfigValue inTable = member.table().get(problem.key().replace(ReplicaKeys.MEMBERS + ".", ""));
            if (inTable == null) {
                reading.mistake(problem.key(), problem.problem());
            } else {
                reading.mistake(new ConfigError(inTable.origin(), problem.key(), problem.problem()));
            }
        }
    }

    /** The mistakes so far. The values for clients are theirs to judge: a replica may lack their variables. */
    public List<ConfigError> mistakes() {
        return ApplicationSchema.mistakes(reading)
                .filter(mistake -> !(mistake.key().startsWith(ApplicationKeys.CLIENT)
                        && reading.values().containsKey(mistake.key())))
                .toList();
    }

    /** Settings that work, but that a careful operator would change. */
    public List<String> warnings() {
        UnusedSettings unused = new UnusedSettings(reading.schema(), reading.values());
        if (mistakes().isEmpty()) {
            // Not the engines: a group may switch to any of them.
            unused.reportOtherProviders(Part.TRANSPORT);
            unused.reportOtherProviders(Part.STORAGE);
            unused.reportUnusedChange();
            if (members.entries().stream()
                    .allMatch(member -> ports.addresses(member).isEmpty())) {
                unused.report(
                        "while no port is open",
                        List.of(ReplicaKeys.USERS, ReplicaKeys.INSECURE, ReplicaKeys.BIND)::contains);
            }
        }
        return Stream.concat(reading.warnings().stream(), unused.warnings().stream())
                .toList();
    }

    /** Every setting with its value. */
    public Map<String, String> values() {
        return reading.values();
    }

    /** The members that have no mistakes. */
    public List<MemberTables.Entry> members() {
        return members.entries();
    }

    /** The folder of a member's log. */
    public Path replicaFolder(NodeId member) {
        return new NodeFolders(reading, member).replica();
    }

    /** Where others reach one kind of port of the members. */
    public List<String> endpoints(Port port) {
        return port.endpoints(reading, members.entries());
    }

    /** Whether the admin ports speak TLS. */
    public boolean hasAdminTls() {
        return !reading.text("admin.tls_certificate").isEmpty();
    }

    /** The authorities that a caller of the admin ports trusts; empty for those that Java trusts. */
    public Optional<Path> adminTrust() {
        String file = reading.text(tls.isOnFor(Port.ADMIN.tlsKey) ? ApplicationKeys.TLS_TRUST : "admin.tls_trust");
        return file.isEmpty() ? Optional.empty() : Optional.of(Path.of(file));
    }
}
