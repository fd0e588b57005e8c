package io.quorate.runtime.replica;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.support.OpenParts;
import java.lang.reflect.Proxy;

/** Makes the {@link Replica} of a group on a node that a test has assembled. */
public final class HostedReplicas {

    private HostedReplicas() {}

    /** As {@link ReplicaNode} does it, but with the given callbacks. The node closes the group. */
    public static Replica of(OpenGroup group, StateMachine state, Callbacks callbacks) {
        Object withCallbacks = Proxy.newProxyInstance(
                OpenGroup.class.getClassLoader(),
                new Class<?>[] {OpenGroup.class},
                (proxy, method, arguments) ->
                        method.getName().equals("startCallbacks") ? callbacks : method.invoke(group, arguments));
        return new RunningReplica(
                (OpenGroup) withCallbacks, state, new RunningReplica.Configured(null, "inmemory"), new OpenParts());
    }
}
