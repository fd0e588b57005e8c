package io.quorate.server.lifecycle;

import io.micronaut.context.annotation.Requires;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a bean that exists once on a node, in the container of the namespace {@code default}. */
@Retention(RetentionPolicy.RUNTIME)
@Requires(property = Container.SCOPE, value = "node")
public @interface NodeWide {}
