package io.quorate.spring;

import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.StateMachine;
import io.quorate.config.application.ReplicaBuilders;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.application.ReplicaSchema;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the properties checked, and turns them into the builder of a replica or a node. */
record ReplicaSetup(QuorateProperties properties) {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaSetup.class);

    ReplicaBuilder builder(StateMachine stateMachine) {
        return checked(new PropertyValues(new ReplicaSchema())).replica(stateMachine);
    }

    ReplicaNodeBuilder nodeBuilder() {
        PropertyValues values = new PropertyValues(new ReplicaSchema());
        ReplicaBuilders builders = checked(values);
        values.refuse(builders.nodeMistakes());
        return builders.node();
    }

    private ReplicaBuilders checked(PropertyValues values) {
        values.putReplica(properties);
        ReplicaReading reading = new ReplicaReading(values.sources());
        Optional<ReplicaBuilders> builders = reading.checkOwnNode();
        values.refuse(reading.mistakes());
        for (String warning : reading.warnings()) {
            LOG.warn("{}", values.inProperties(warning));
        }
        return builders.orElseThrow();
    }
}
