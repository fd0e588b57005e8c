package io.quorate.config.application;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Provider;
import io.quorate.config.reader.BackupTable;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.TransportChangeTable;
import io.quorate.support.UsualProvider;

/** All keys of an application's config, as far as the modules on the class path bring them. */
public final class ReplicaSchema extends ApplicationSchema {

    /** @throws ConsensusException with {@link ConsensusError.Invalid} if there is no engine, and so no runtime */
    public ReplicaSchema() {
        add(Part.ENGINE);
        if (providers(Part.ENGINE).all().isEmpty()) {
            throw new ConsensusError.Invalid("no engine is on the class path; " + dependency("consensus-raft"))
                    .asException();
        }
        add(Part.TRANSPORT);
        add(Part.STORAGE);
        add(ReplicaKeys.settings(usual(Part.ENGINE, "raft"), usual(Part.TRANSPORT, "grpc")));
        add(ApplicationKeys.ofReplicas());
        add(ReplicaKeys.BACKUP, BackupTable.settings());
        add(TransportChangeTable.settings(providers(Part.TRANSPORT)));
        for (Port port : ReplicaPorts.OPENED) {
            add(port.settings());
            ReplicaPorts.provider(port).ifPresent(provider -> add(port.prefix, provider.settings()));
        }
    }

    /** The provider that a builder would take by itself, or else {@code name}. */
    private String usual(Part part, String name) {
        return UsualProvider.among(providers(part)).map(Provider::name).orElse(name);
    }
}
