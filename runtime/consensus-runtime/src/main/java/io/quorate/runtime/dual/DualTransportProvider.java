package io.quorate.runtime.dual;

import io.quorate.api.CertificateValidity;
import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import io.quorate.support.OpenParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the transports of a node during a {@link TransportChange}. It has the name and the settings of the provider
 * for the members' addresses.
 */
public final class DualTransportProvider implements TransportProvider {

    private final TransportProvider main;
    private final TransportChange change;
    private final TransportProvider second;
    private final Settings secondSettings;
    private final SecondAddresses addresses;

    /**
     * Combines a provider with that of the change.
     *
     * @param main the old transport's provider at step 1, and the new one's at step 2
     * @throws io.quorate.api.ConsensusException if the change names an unknown transport or setting
     */
    public DualTransportProvider(TransportProvider main, TransportChange change) {
        this.main = main;
        this.change = change;
        this.second = Providers.transports().named(change.transport());
        this.secondSettings = Settings.of(second, change.settings());
        this.addresses = new SecondAddresses(change.portOffset());
        SettingProblem.refuse(second.problems(secondSettings));
    }

    /**
     * Finds what makes the change impossible or pointless, under the keys {@code to} and {@code port_offset}.
     *
     * @param settings those of the main provider
     */
    public List<SettingProblem> changeProblems(Settings settings, List<Member> members) {
        List<SettingProblem> problems = new ArrayList<>();
        if (change.step() == 1 && isSecond(settings)) {
            problems.add(new SettingProblem(
                    "to",
                    "is '%s' with the settings that it has already, so nothing would change; keep the old transport and its settings until step 3, and give the new ones to the change"
                            .formatted(second.name())));
        }
        if (main.crossesProcesses() && !second.crossesProcesses()) {
            problems.add(new SettingProblem(
                    "to",
                    "is '%s', which does not connect processes; choose another transport".formatted(second.name())));
        }
        addresses.collision(members).ifPresent(problem -> problems.add(new SettingProblem("port_offset", problem)));
        return problems;
    }

    private boolean isSecond(Settings settings) {
        return main.name().equals(second.name())
                && settings.keys().stream().allMatch(key -> settings.text(key).equals(secondSettings.text(key)));
    }

    @Override
    public String name() {
        return main.name();
    }

    @Override
    public String description() {
        return main.description();
    }

    @Override
    public List<Setting> settings() {
        return main.settings();
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        return main.problems(settings);
    }

    @Override
    public boolean crossesProcesses() {
        return main.crossesProcesses();
    }

    /** The new transport must take the member's address too, since step 2 moves it there. */
    @Override
    public Optional<String> addressProblem(String address) {
        return main.addressProblem(address)
                .or(() -> second.addressProblem(address))
                .or(() -> addresses.problem(address))
                .or(() -> second.addressProblem(addresses.of(address)));
    }

    @Override
    public List<SettingProblem> fileProblems(Settings settings, ClusterId cluster, NodeId self) {
        return union(main.fileProblems(settings, cluster, self), second.fileProblems(secondSettings, cluster, self));
    }

    @Override
    public List<CertificateValidity> certificates(Settings settings, ClusterId cluster, NodeId self) {
        return union(main.certificates(settings, cluster, self), second.certificates(secondSettings, cluster, self));
    }

    private static <T> List<T> union(List<T> some, List<T> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    @Override
    public Transport create(TransportContext context) {
        TransportContext atSecondPort = new TransportContext(
                context.handshake(),
                addresses.of(context.listenAddress()),
                addresses.of(context.peers()),
                context.limits(),
                secondSettings,
                context.names());
        return OpenParts.open(parts -> new DualTransport(
                parts.add(main.create(context)), parts.add(second.create(atSecondPort)), context.handshake(), change));
    }
}
