package io.quorate.config.application;

import io.quorate.api.Setting;
import io.quorate.config.reader.ReplicaKeys;
import java.util.List;

/** The keys that a client reads. It needs no module of a replica, so it does not know their keys. */
public final class ClientSchema extends ApplicationSchema {

    public ClientSchema() {
        add(Port.CLIENT.settings());
        add(List.of(
                ReplicaKeys.CLUSTER_NAME,
                Setting.text(Port.ADVERTISE, "", "The address at which clients reach the port.")));
    }
}
