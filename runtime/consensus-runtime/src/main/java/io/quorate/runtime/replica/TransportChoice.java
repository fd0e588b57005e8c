package io.quorate.runtime.replica;

import io.quorate.api.TransportProvider;
import io.quorate.api.TransportChange;
import io.quorate.api.SettingProblem;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.Providers;
import io.quorate.api.NodeId;
import io.quorate.api.Member;
import io.quorate.api.ConsensusError;
import io.quorate.api.ClusterId;
import io.quorate.runtime.replica.ProviderChoice.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The transport that a builder has got, and the change that leads away from it, if any. */
record TransportChoice(ProviderChoice transport, @Nullable TransportChange change) {

    /** Checks the names, the settings, their files and the addresses. */
    Part<TransportProvider> checked(ClusterId cluster, NodeId self, List<Member> members) {
        Part<TransportProvider> part = change == null ? of(transport) : during(change, members);
        SettingProblem.refuse(part.provider().fileProblems(part.settings(), cluster, self));
        ReplicaBuilder.checkAddresses(self, members, part.provider());
        return part;
    }

    private Part<TransportProvider> during(TransportChange to, List<Member> members) {
        Part<TransportProvider> main =
                of(to.step() == 1 ? transport : new ProviderChoice(to.transport(), to.settings()));
        ReplicaRuntime runtime =
                Providers.services(ReplicaRuntime.class)
                        .findFirst()
                        .orElseThrow(
                                new ConsensusError.Invalid(
                                                "a transport change needs the module io.quorate:consensus-runtime; add it to the class path")
                                        ::asException);
        return new Part<>(
                runtime.withSecondPort(main.provider(), main.settings(), to, members),
                main.settings());
    }

    private static Part<TransportProvider> of(ProviderChoice choice) {
        return choice.of("transport", Providers.transports());
    }
}
