package io.quorate.server.lifecycle;

import io.micronaut.context.annotation.Requires;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a bean that exists only on a member of a cluster. */
@Retention(RetentionPolicy.RUNTIME)
@Requires(property = Replicated.MODE, value = "REPLICATED")
public @interface Replicated {
    /** The name of the dependency injection property that holds the node's deployment mode. */
    String MODE = "quorate.deployment-mode";
}
