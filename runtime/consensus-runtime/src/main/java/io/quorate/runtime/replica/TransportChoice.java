package io.quorate.runtime.replica;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.dual.DualTransportProvider;
import io.quorate.runtime.replica.ProviderChoice.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The transport that a builder has got, and the change that leads away from it, if any. */
record TransportChoice(ProviderChoice transport, @Nullable TransportChange change) {

    /** Checks the names, the settings, their files and the addresses. */
    Part<TransportProvider> checked(ClusterId cluster, NodeId self, List<Member> members) {
        Part<TransportProvider> part = change == null ? of(transport) : during(change, members);
        SettingProblem.refuse(part.provider().fileProblems(part.settings(), cluster, self));
        ReplicaChoices.checkAddresses(self, members, part.provider());
        return part;
    }

    private Part<TransportProvider> during(TransportChange to, List<Member> members) {
        Part<TransportProvider> main =
                of(to.step() == 1 ? transport : new ProviderChoice(to.transport(), to.settings()));
        DualTransportProvider dual = new DualTransportProvider(main.provider(), to);
        List<SettingProblem> problems = dual.changeProblems(main.settings(), members);
        if (!problems.isEmpty()) {
            SettingProblem problem = problems.get(0);
            String what = problem.key().equals("to") ? "transport" : "port offset";
            throw new ConsensusError.Invalid("the %s of the transport change %s".formatted(what, problem.problem()))
                    .asException();
        }
        return new Part<>(dual, main.settings());
    }

    private static Part<TransportProvider> of(ProviderChoice choice) {
        return choice.of("transport", Providers.transports());
    }
}
