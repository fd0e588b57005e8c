package io.quorate.runtime.replica;

import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaRuntime.ReplicaPlan;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.rejoin.RejoinHost;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The folder of a {@code Replica} that rejoins. Its old files are deleted.
 *
 * @param firstEngine may ask the peers
 */
record ReplicaFolder(ReplicaPlan plan, Engines engines, Supplier<String> firstEngine)
        implements RejoinHost {

    @Override
    public ClusterId cluster() {
        return plan.storageContext().cluster();
    }

    @Override
    public NodeId self() {
        return plan.storageContext().node();
    }

    @Override
    public List<Member> members() {
        return plan.members().members();
    }

    @Override
    public Transport connect(UUID boot) {
        return plan.transports().apply(boot, firstEngine.get());
    }

    @Override
    public void clear(boolean hasData) {
        plan.storage().destroy(plan.storageContext());
    }

    @Override
    public Storage openStorage(String engine) {
        ReplicaPlan first = new ReplicaStorage(plan, plan.storage(), engines).beginningWith(engine);
        return plan.storage().open(first.storageContext());
    }
}
