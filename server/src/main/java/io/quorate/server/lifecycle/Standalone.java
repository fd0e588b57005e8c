package io.quorate.server.lifecycle;

import io.micronaut.context.annotation.Requires;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a bean that exists only on a standalone node. */
@Retention(RetentionPolicy.RUNTIME)
@Requires(property = Replicated.MODE, value = "STANDALONE")
public @interface Standalone {}
