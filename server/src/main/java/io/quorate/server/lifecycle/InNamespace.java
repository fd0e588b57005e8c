package io.quorate.server.lifecycle;

import io.micronaut.context.annotation.Requires;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a bean that exists only in the container of a further namespace. */
@Retention(RetentionPolicy.RUNTIME)
@Requires(property = Container.SCOPE, value = "namespace")
public @interface InNamespace {}
